// stream_test: commands that go on, with slow readers and readers that leave, on a real sshd.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <filesystem>
#include <fstream>
#include <thread>

#include "tests/unit/foundation/remote/sshd_fixture.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;
using namespace std::chrono_literals;

class Stream : public ::testing::TestWithParam<Transport> {
 protected:
  static void SetUpTestSuite() { sshd_ = new TestSshd; }
  static void TearDownTestSuite() {
    delete sshd_;
    sshd_ = nullptr;
  }

  std::unique_ptr<LineStream> open(const std::string& script) {
    auto stream = remote_->stream({.argv = {"sh", "-c", script}}, soon(), {});
    if (!stream) throw std::runtime_error(to_string(stream.error()));
    return std::move(*stream);
  }

  static inline TestSshd* sshd_ = nullptr;
  std::unique_ptr<Remote> remote_ = connect_to(sshd_->access(GetParam()));
};

std::int64_t resident_kib() {
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);)
    if (line.rfind("VmRSS:", 0) == 0) return std::stoll(line.substr(6));
  return -1;
}

TEST_P(Stream, GivesLinesThenTheEndAndHowItEnded) {
  const auto stream = open("echo one; echo; printf last; echo why >&2; exit 3");
  for (const char* expected : {"one", "", "last"})
    EXPECT_EQ(stream->next_line(soon(), {}).value(), expected);
  EXPECT_EQ(stream->next_line(soon(), {}).value(), std::nullopt);
  EXPECT_EQ(stream->next_line(soon(), {}).value(), std::nullopt);
  EXPECT_EQ(stream->summary(), "exit 3: why");
}

TEST_P(Stream, CommandThatIsMissingDoesNotLookLikeAQuietOne) {
  if (GetParam() == Transport::local) {
    EXPECT_FALSE(remote_->stream({.argv = {"ernstfall-no-such-program"}}, soon(), {}));
    return;
  }
  const auto stream = remote_->stream({.argv = {"ernstfall-no-such-program"}}, soon(), {});
  ASSERT_TRUE(stream) << to_string(stream.error());
  EXPECT_EQ((*stream)->next_line(soon(), {}).value(), std::nullopt);
  EXPECT_THAT((*stream)->summary(), HasSubstr("exit 127"));
  EXPECT_THAT((*stream)->summary(), HasSubstr("not found"));
}

TEST_P(Stream, TimeoutAndStopLeaveItUsable) {
  TempFolder folder;
  const std::string gate = (folder.path() / "gate").string();
  const auto stream = open("while [ ! -e " + gate + " ]; do sleep 0.02; done; echo opened");
  EXPECT_EQ(stream->next_line(Deadline::after(20ms), {}).error().code, Errc::timeout);
  std::stop_source source;
  source.request_stop();
  EXPECT_EQ(stream->next_line(soon(), source.get_token()).error().code, Errc::cancelled);
  must_write(gate, "");
  EXPECT_EQ(stream->next_line(soon(), {}).value(), "opened");
}

TEST_P(Stream, FeedsItsInput) {
  RemoteCommand command{.argv = {"cat"}};
  command.stdin_text = "first\nsecond\n";
  const auto stream = remote_->stream(command, soon(), {});
  ASSERT_TRUE(stream) << to_string(stream.error());
  EXPECT_EQ((*stream)->next_line(soon(), {}).value(), "first");
  EXPECT_EQ((*stream)->next_line(soon(), {}).value(), "second");
  EXPECT_EQ((*stream)->next_line(soon(), {}).value(), std::nullopt);
}

// 200,000 lines of 100 bytes: far more than is held, and than fits into pipes and windows.
TEST_P(Stream, TalksAsLongAsItsInputIsOpen) {
  const auto stream = remote_->stream({.argv = {"cat"}, .keep_stdin = true}, soon(), {});
  ASSERT_TRUE(stream) << to_string(stream.error());
  for (const char* text : {"one", "two"}) {
    ASSERT_TRUE((*stream)->write(std::string(text) + "\n"));
    EXPECT_EQ((*stream)->next_line(soon(), {}).value(), text);
  }
  const std::string long_line(40'000, 'x');  // more than one packet
  ASSERT_TRUE((*stream)->write(long_line + "\n"));
  EXPECT_EQ((*stream)->next_line(soon(), {}).value(), long_line);
  EXPECT_EQ((*stream)->next_line(Deadline::after(50ms), {}).error().code, Errc::timeout);
}

TEST_P(Stream, WithoutBeingAskedToItsInputIsNotOpen) {
  const auto stream = open("sleep 600");
  const Status written = stream->write("text");
  ASSERT_FALSE(written);
  EXPECT_EQ(written.error().code, Errc::unsupported);
}

TEST_P(Stream, SlowReaderLosesNothingAndMemoryStaysBounded) {
  constexpr int kLines = 200'000;
  const auto stream = open(fmt::format("seq -f '%0100.0f' 1 {}", kLines));
  ASSERT_TRUE(stream->next_line(soon(), {}));
  const std::int64_t before_kib = resident_kib();
  ASSERT_TRUE(run(*remote_, "sleep 0.4"));  // others go on while this one is not read
  EXPECT_LT(resident_kib() - before_kib, 16'384);
  for (int i = 2; i <= kLines; ++i) {
    const auto line = stream->next_line(soon(), {});
    ASSERT_TRUE(line && line->has_value()) << i;
    ASSERT_EQ(**line, fmt::format("{:0100}", i));
  }
  EXPECT_EQ(stream->next_line(soon(), {}).value(), std::nullopt);
}

TEST_P(Stream, DestroyingItEndsASilentCommandOnTheNode) {
  int pid = 0;
  int child = 0;
  {
    const auto stream = open("sleep 600 & echo $$ $!; wait");
    const std::string line = stream->next_line(soon(), {}).value().value();
    pid = std::stoi(line);
    child = std::stoi(line.substr(line.find(' ')));
    EXPECT_TRUE(still_runs(child));
  }
  EXPECT_TRUE(ends_soon(pid));
  EXPECT_TRUE(ends_soon(child));
  EXPECT_TRUE(run(*remote_, "true"));
}

// What a login shell prints before may be the number of anybody's process, as the one of an agent.
TEST_P(Stream, ProcessWhoseNumberAProfilePrintsIsNeitherItsOwnNorEnded) {
  if (GetParam() == Transport::local) GTEST_SKIP() << "no login shell";
  ProcessSpec agent;
  agent.argv = {"sleep", "600"};
  const auto stranger = LocalProcess::start(agent).value();
  for (const char* end : {"\\n", "\\n\\n", ""}) {
    const TestSshd server(
        {.extra_config = fmt::format("ForceCommand printf '{}{}'; eval \"$SSH_ORIGINAL_COMMAND\"\n",
                                     stranger->pid(), end)});
    const auto remote = connect_to(server.access(GetParam()));
    auto stream = remote->stream({.argv = {"sh", "-c", "echo $$; exec sleep 600"}}, soon(), {});
    ASSERT_TRUE(stream) << to_string(stream.error());
    const int own = std::stoi((*stream)->next_line(soon(), {}).value().value());
    EXPECT_NE(own, stranger->pid());
    stream->reset();
    EXPECT_TRUE(ends_soon(own));
    EXPECT_TRUE(still_runs(stranger->pid()));
  }
}

TEST_P(Stream, LeavesNothingWhenTheCommandHasEnded) {
  const auto stream = open("sleep 600 & echo $!");
  const int left = std::stoi(stream->next_line(soon(), {}).value().value());
  EXPECT_EQ(stream->next_line(soon(), {}).value(), std::nullopt);
  EXPECT_EQ(stream->summary(), "exit 0");
  EXPECT_TRUE(ends_soon(left));
}

TEST_P(Stream, LeavesNothingWhenTheConnectionIsLost) {
  if (GetParam() == Transport::local) GTEST_SKIP() << "no connection";
  const auto stream = open("sleep 600 & echo $!; wait");
  const int left = std::stoi(stream->next_line(soon(), {}).value().value());
  sshd_->signal_connections(SIGKILL);
  EXPECT_TRUE(ends_soon(left));
}

TEST_P(Stream, LeavesNothingWhenWeAreKilled) {
  int report[2];
  ASSERT_EQ(::pipe(report), 0);
  const pid_t harness = ::fork();
  if (harness == 0) {
    ::alarm(60);  // whatever keeps it from telling, the read below ends
    [[maybe_unused]] Remote* without_its_thread = remote_.release();
    remote_ = connect_to(sshd_->access(GetParam()));
    const auto stream = open("sleep 600 & echo $!; wait");
    const int pid = std::stoi(stream->next_line(soon(), {}).value().value());
    if (::write(report[1], &pid, sizeof pid) != sizeof pid) ::_exit(1);
    while (true) ::pause();
  }
  ::close(report[1]);
  int left = -1;
  ASSERT_EQ(::read(report[0], &left, sizeof left), static_cast<ssize_t>(sizeof left));
  ::close(report[0]);
  EXPECT_TRUE(still_runs(left));
  ::kill(harness, SIGKILL);
  ASSERT_EQ(::waitpid(harness, nullptr, 0), harness);
  EXPECT_TRUE(ends_soon(left));
}

// Some start an agent or a synchronisation in their .bashrc: it has the process group of the login shell.
TEST_P(Stream, LeavesAloneWhatTheLoginShellHasStarted) {
  if (GetParam() == Transport::local) GTEST_SKIP() << "no login shell";
  const TempFolder folder;
  const std::string file = (folder.path() / "agent").string();
  const TestSshd server({.extra_config = fmt::format(
                             "ForceCommand sleep 600 </dev/null >/dev/null 2>&1 & echo $! >{}; "
                             "eval \"$SSH_ORIGINAL_COMMAND\"\n",
                             file)});
  const auto remote = connect_to(server.access(GetParam()));
  for (const char* script : {"echo $$; exec sleep 600", "echo $$"}) {
    auto stream = remote->stream({.argv = {"sh", "-c", script}}, soon(), {});
    ASSERT_TRUE(stream) << to_string(stream.error());
    const int own = std::stoi((*stream)->next_line(soon(), {}).value().value());
    const int agent = std::stoi(read_file(file).value());
    stream->reset();
    EXPECT_TRUE(ends_soon(own));
    EXPECT_TRUE(still_runs(agent));
    ::kill(agent, SIGKILL);
  }
}

// On Alpine `sh` is BusyBox, on Fedora bash.
TEST_P(Stream, IsTheSameWhateverShTheNodeHas) {
  if (GetParam() == Transport::local) GTEST_SKIP() << "it has ours";
  for (const char* shell : {"busybox", "bash", "dash"}) {
    const TempFolder folder;
    std::filesystem::create_symlink(find_program(shell).value(), folder.path() / "sh");
    const TestSshd server(
        {.extra_config = fmt::format("ForceCommand PATH={}:$PATH; eval \"$SSH_ORIGINAL_COMMAND\"\n",
                                     folder.path().string())});
    const auto remote = connect_to(server.access(GetParam()));
    RemoteCommand command{.argv = {"sh", "-s"}};
    command.stdin_text = "echo one\nkill -KILL $$\n";
    const auto killed = remote->stream(command, soon(), {});
    ASSERT_TRUE(killed) << to_string(killed.error());
    EXPECT_EQ((*killed)->next_line(soon(), {}).value(), "one");
    EXPECT_EQ((*killed)->next_line(soon(), {}).value(), std::nullopt);
    EXPECT_EQ((*killed)->summary(), "killed by signal KILL");
    auto open = remote->stream({.argv = {"sh", "-c", "echo $$; cat; exec sleep 600"}}, soon(), {});
    ASSERT_TRUE(open) << to_string(open.error());
    const int pid = std::stoi((*open)->next_line(soon(), {}).value().value());
    open->reset();
    EXPECT_TRUE(ends_soon(pid)) << shell;
  }
}

TEST_P(Stream, RemoteAndStreamMayGoInAnyOrder) {
  auto stream = open("echo $$; exec sleep 600");
  const int pid = std::stoi(stream->next_line(soon(), {}).value().value());
  remote_.reset();
  EXPECT_TRUE(still_runs(pid));
  stream.reset();
  EXPECT_TRUE(ends_soon(pid));
}

// A control node that is also a member of DRBD is watched through eight of them.
TEST_P(Stream, ManyOfThemLeaveRoomForACommand) {
  std::vector<std::unique_ptr<LineStream>> streams(13);
  for (auto& stream : streams) {
    stream = open("echo go; sleep 600");
    ASSERT_NE(stream, nullptr);
    EXPECT_EQ(stream->next_line(soon(), {}).value(), "go");
  }
  EXPECT_EQ(remote_->exec({.argv = {"echo", "room"}}, soon(), {}).value().out, "room\n");
}

TEST_P(Stream, SeveralStreamsAndCommandsSideBySide) {
  std::vector<std::unique_ptr<LineStream>> streams;
  for (int i = 0; i < 4; ++i)
    streams.push_back(open(fmt::format("seq {} {}", (i + 1) * 100000, (i + 1) * 100000 + 20000)));
  std::vector<std::jthread> readers;
  std::atomic<int> good = 0;
  for (int i = 0; i < 4; ++i)
    readers.emplace_back([&, i] {
      int expected = (i + 1) * 100000;
      while (true) {
        const auto line = streams[static_cast<std::size_t>(i)]->next_line(soon(), {});
        if (!line || (line->has_value() && **line != std::to_string(expected))) return;
        if (!line->has_value()) break;
        ++expected;
      }
      if (expected == (i + 1) * 100000 + 20001) ++good;
    });
  for (int i = 0; i < 10; ++i) {
    const auto result = run(*remote_, "echo x");
    ASSERT_TRUE(result) << to_string(result.error());
    EXPECT_EQ(result->out, "x\n");
  }
  readers.clear();
  EXPECT_EQ(good, 4);
}

INSTANTIATE_TEST_SUITE_P(Transports, Stream,
                         ::testing::Values(Transport::libssh2, Transport::openssh, Transport::local,
                                           Transport::automatic),
                         transport_name);

}  // namespace
}  // namespace ernstfall
