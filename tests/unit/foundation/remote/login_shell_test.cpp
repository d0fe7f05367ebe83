// login_shell_test: whatever shell an account has, and whatever that prints, a command and its answer are the same.
#include <gmock/gmock.h>

#include <set>

#include "harness/foundation/remote/remote_script.h"
#include "tests/mocks/properties.h"
#include "tests/unit/foundation/remote/sshd_fixture.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;

class LoginShell : public ::testing::TestWithParam<const char*> {
 protected:
  // As sshd starts it.
  static ProcessSpec start(const std::string& line) {
    ProcessSpec spec;
    spec.argv = split(GetParam(), ' ');
    spec.argv.insert(spec.argv.end(), {"-c", line});
    return spec;
  }
};

TEST_P(LoginShell, PassesEveryArgumentOnAsItIs) {
  // Starting fish ten times takes as long as all others together.
  std::set<std::string> words{"", "\\", "'\\", "\\\\", "!", "!x", "a\nb", "\n", "$HOME", "%s", "ä"};
  const auto word = rc::gen::container<std::string>(
      rc::gen::elementOf(std::string(" '\"\\!$`*?[]{}()<>|&;#~%^=@:\n\t-ab")));
  for (std::uint64_t seed = 0; seed < 300; ++seed) words.insert(word(rc::Random(seed), 12).value());
  Argv argv{"printf", "%s\\0"};
  argv.insert(argv.end(), words.begin(), words.end());
  const std::string mark = random_mark();
  const auto ended = run_process(start(exec_line(argv, mark)), soon(), {});
  ASSERT_TRUE(ended) << to_string(ended.error());
  MarkedOutput out(mark, 1U << 20U);
  out.feed(ended->out);
  ASSERT_EQ(out.status(), 0) << ended->out << ended->err;
  const std::vector<std::string> printed = split(out.text(), '\0');
  EXPECT_EQ(std::vector<std::string>(printed.begin(), printed.end() - 1),
            std::vector<std::string>(words.begin(), words.end()));
}

TEST_P(LoginShell, StartsAStreamThatEndsWithItsInput) {
  const std::string mark = random_mark();
  const RemoteCommand command{.argv = {"sh", "-c", "sleep 600 & echo $!\nwait"}};
  const auto shell = LocalProcess::start(start(stream_line(command, mark))).value();
  MarkedOutput out(mark, 1000);
  while (out.text().empty() || !out.begun()) {
    const auto line = shell->next_line(soon(), {});
    ASSERT_TRUE(line && *line) << (line ? shell->wait(soon(), {})->err : to_string(line.error()));
    out.feed(**line + "\n");
  }
  const int pid = std::stoi(out.text());
  EXPECT_TRUE(still_runs(pid));
  shell->close_input();
  EXPECT_TRUE(ends_soon(pid));
}

INSTANTIATE_TEST_SUITE_P(Shells, LoginShell,
                         ::testing::Values("bash", "dash", "busybox sh", "tcsh", "fish"),
                         [](const auto& shell) { return split(shell.param, ' ').front(); });

class Greeting : public ::testing::TestWithParam<Transport> {};

TEST_P(Greeting, IsNoPartOfAnAnswer) {
  const TestSshd server({.extra_config =
                             "ForceCommand printf '\\033(B\\033[m'; printf 'mind the gap' >&2; "
                             "eval \"$SSH_ORIGINAL_COMMAND\"; echo bye; echo bye >&2\n"});
  const auto remote = connect_to(server.access(GetParam()));
  const auto result = run(*remote, "printf ' out\\n\\n'; echo err >&2; exit 4");
  ASSERT_TRUE(result) << to_string(result.error());
  EXPECT_EQ(result->out, " out\n\n");
  EXPECT_EQ(result->err, "err\n");
  EXPECT_EQ(result->exit_code, 4);
  const auto script = exec_script(*remote, "echo \"$1\"", {"one"}, soon(), {});
  ASSERT_TRUE(script) << to_string(script.error());
  EXPECT_EQ(script->out + script->err, "one\n");
  const auto stream = remote->stream(
      {.argv = {"sh", "-c", "echo first; printf last; echo why >&2; exit 5"}}, soon(), {});
  ASSERT_TRUE(stream) << to_string(stream.error());
  EXPECT_EQ((*stream)->next_line(soon(), {}).value(), "first");
  EXPECT_EQ((*stream)->next_line(soon(), {}).value(), "last");
  EXPECT_EQ((*stream)->next_line(soon(), {}).value(), std::nullopt);
  EXPECT_EQ((*stream)->summary(), "exit 5: why");
}

// As of an account whose shell is nologin.
TEST_P(Greeting, WithoutACommandIsAnErrorAndNoAnswer) {
  const TestSshd server({.extra_config = "ForceCommand echo 'Not available.'; exit 1\n"});
  const auto remote = connect_to(server.access(GetParam()));
  const auto result = run(*remote, "true");
  ASSERT_FALSE(result);
  EXPECT_EQ(result.error().code, Errc::auth);
  EXPECT_THAT(result.error().what, HasSubstr("exit 1: Not available."));
  const auto stream = remote->stream({.argv = {"true"}}, soon(), {});
  ASSERT_FALSE(stream);
  EXPECT_THAT(stream.error().what, HasSubstr("exit 1: Not available."));
}

INSTANTIATE_TEST_SUITE_P(Transports, Greeting,
                         ::testing::Values(Transport::libssh2, Transport::openssh,
                                           Transport::automatic),
                         transport_name);

}  // namespace
}  // namespace ernstfall
