// settings_test: nodes are reached as `ssh NODE` reaches them, whatever a ssh_config says.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>

#include "harness/foundation/core/files.h"
#include "harness/foundation/remote/ssh_settings.h"
#include "tests/unit/foundation/remote/sshd_fixture.h"

namespace ernstfall {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;
using namespace std::chrono_literals;

// Sets a variable for as long as it lives.
class Variable {
 public:
  Variable(const char* name, const std::string& value) : name_(name) {
    if (const char* before = std::getenv(name)) before_ = before;
    ::setenv(name, value.c_str(), 1);
  }
  Variable(const Variable&) = delete;
  Variable& operator=(const Variable&) = delete;
  ~Variable() {
    if (before_)
      ::setenv(name_, before_->c_str(), 1);
    else
      ::unsetenv(name_);
  }

 private:
  const char* name_;
  std::optional<std::string> before_;
};

void run_program(const Argv& argv) {
  ProcessSpec spec;
  spec.argv = argv;
  const auto done = run_process_ok(spec, soon(), {});
  if (!done) throw std::runtime_error(to_string(done.error()));
}

class SshSettingsTest : public ::testing::Test {
 protected:
  // `text` is a ssh_config, to which what every host needs is added.
  SshAccess alias(const std::string& host, const std::string& text) {
    const std::string file = sshd_.file("config_" + std::to_string(++files_));
    must_write(file,
               text + fmt::format("\nHost *\n  User {}\n  Port {}\n  UserKnownHostsFile {}\n",
                                  sshd_.access().user, sshd_.port(), sshd_.file("known_hosts")));
    SshAccess access;
    access.host = host;
    access.ssh_config_file = file;
    return access;
  }
  std::string key(const char* type = "ed25519") const { return sshd_.user_key(type); }

  const Variable no_agent_{"SSH_AUTH_SOCK", ""};
  const TestSshd sshd_;
  int files_ = 0;
};

TEST_F(SshSettingsTest, AliasWithAllThatItNeedsIsReachedByLibssh2) {
  const std::string included = sshd_.file("included");
  must_write(included, "Host at*s !atlas2\n  HostName 127.0.0.1\n  IdentityFile " + key() + "\n");
  const std::string config = "Include " + included + "\n";
  const auto remote = connect_to(alias("atlas", config));
  const auto said = run(*remote, "echo $SSH_CONNECTION");
  ASSERT_TRUE(said) << to_string(said.error());
  EXPECT_THAT(remote->describe(), EndsWith(fmt::format("@127.0.0.1:{} (libssh2)", sshd_.port())));
  const auto negated = run(*connect_to(alias("atlas2", config)), "true");
  ASSERT_FALSE(negated) << "a negated pattern was taken for a match";
}

TEST_F(SshSettingsTest, SecondKeyIsTriedWhenTheFirstIsRefused) {
  const std::string stranger = sshd_.file("stranger");
  run_program({"ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", stranger});
  const auto remote =
      connect_to(alias("atlas", fmt::format("Host atlas\n  HostName 127.0.0.1\n  IdentityFile {}\n"
                                            "  IdentityFile {}\n",
                                            stranger, key())));
  const auto said = run(*remote, "true");
  ASSERT_TRUE(said) << to_string(said.error());
  EXPECT_THAT(remote->describe(), EndsWith("(libssh2)"));
}

TEST_F(SshSettingsTest, JumpHostIsOneMoreServer) {
  const TestSshd gate;
  const std::string known = sshd_.file("known_both");
  must_write(known, read_file(sshd_.file("known_hosts")).value() +
                        read_file(gate.file("known_hosts")).value());
  const SshAccess access = alias(
      "inner", fmt::format("Host gate\n  HostName 127.0.0.1\n  Port {}\nHost inner\n"
                           "  HostName 127.0.0.1\n  ProxyJump gate\nHost *\n  IdentityFile {}\n"
                           "  UserKnownHostsFile {}\n",
                           gate.port(), key(), known));
  const auto remote = connect_to(access);
  const auto said = run(*remote, "true");
  ASSERT_TRUE(said) << to_string(said.error());
  // Asked from within a command, because only then is the connection sure to be open.
  const auto serving = exec_ok(*remote, {"pgrep", "-P", std::to_string(gate.pid())}, soon(), {});
  EXPECT_TRUE(serving) << "it went past the jump host";
  EXPECT_EQ(ssh_place(access), fmt::format("127.0.0.1:{} by way of gate", sshd_.port()));
}

// The ssh of the jump host is another process, which would ask at the terminal.
TEST_F(SshSettingsTest, UnknownJumpHostAsksNobody) {
  const TestSshd gate;
  const std::string asked = sshd_.file("asked_somebody");
  must_write(sshd_.file("askpass"), "#!/bin/sh\ntouch " + asked + "\necho yes\n", 0755);
  const Variable askpass("SSH_ASKPASS", sshd_.file("askpass"));
  const Variable display("DISPLAY", ":0");
  const SteadyTime begin = std::chrono::steady_clock::now();
  SshAccess access =
      alias("inner", fmt::format("Host gate\n  HostName 127.0.0.1\n  Port {}\n"
                                 "Host inner\n  HostName 127.0.0.1\n  ProxyJump gate\n"
                                 "Host *\n  IdentityFile {}\n",
                                 gate.port(), key()));
  access.connect_timeout = 50s;
  const auto said = run(*connect_to(access), "true");
  ASSERT_FALSE(said);
  EXPECT_EQ(said.error().code, Errc::host_key) << to_string(said.error());
  EXPECT_THAT(said.error().what, HasSubstr("by hand"));
  EXPECT_LT(std::chrono::steady_clock::now() - begin, 40s) << "it waited for an answer";
  EXPECT_FALSE(std::filesystem::exists(asked));
}

TEST_F(SshSettingsTest, SshIsAskedOnceForANode) {
  const std::string counter = sshd_.file("counter");
  const SshAccess access =
      alias("atlas", fmt::format("Match host atlas exec \"echo x >> {}\"\n  HostName 127.0.0.1\n"
                                 "  IdentityFile {}\n",
                                 counter, key()));
  for (int i = 0; i < 3; ++i) {
    ASSERT_TRUE(check_ssh_access("atlas", access));
    ASSERT_TRUE(run(*connect_to(access), "true"));
    EXPECT_EQ(ssh_port(access), sshd_.port());
  }
  EXPECT_EQ(read_file(counter).value(), "x\n");
}

// Thousands of connections of the tests, and a lab that no ssh_config may touch.
TEST_F(SshSettingsTest, SshIsNotAskedWhereTheFileSaysAll) {
  const std::string asked = sshd_.file("asked");
  must_write(sshd_.file("ssh"), "#!/bin/sh\necho \"$@\" >>" + asked + "\nexit 255\n", 0755);
  const Variable path(
      "PATH", std::filesystem::path(asked).parent_path().string() + ":" + std::getenv("PATH"));
  SshAccess access = sshd_.access(Transport::automatic);
  ASSERT_TRUE(run(*connect_to(access), "true"));
  EXPECT_FALSE(std::filesystem::exists(asked)) << read_file(asked).value();
  access.host = "never-asked-before";
  access.identity_file.clear();
  EXPECT_FALSE(make_remote("node", access)) << "this test would not see ssh";
  EXPECT_TRUE(std::filesystem::exists(asked));
}

TEST_F(SshSettingsTest, KeyWithAPassphraseNeedsTheAgentAndNeverAsks) {
  const std::string locked = sshd_.file("locked");
  run_program({"ssh-keygen", "-q", "-t", "ed25519", "-N", "secret", "-f", locked});
  must_write(sshd_.file("authorized_keys"), read_file(locked + ".pub").value(), 0600);
  SshAccess access = sshd_.access(Transport::automatic);
  access.identity_file = locked;
  const auto refused = run(*connect_to(access), "true");
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Errc::auth);
  EXPECT_THAT(refused.error().what, HasSubstr("ssh-add " + locked));

  ProcessSpec agent;
  agent.argv = {"ssh-agent", "-D", "-a", sshd_.file("agent")};
  const auto runs = LocalProcess::start(agent).value();
  ASSERT_TRUE(
      testing_support::eventually([this] { return std::filesystem::exists(sshd_.file("agent")); }));
  const Variable socket("SSH_AUTH_SOCK", sshd_.file("agent"));
  must_write(sshd_.file("askpass"), "#!/bin/sh\necho secret\n", 0755);
  ProcessSpec add;
  add.argv = {"ssh-add", "-q", locked};
  add.extra_env = {{"SSH_ASKPASS", sshd_.file("askpass")}, {"SSH_ASKPASS_REQUIRE", "force"}};
  ASSERT_TRUE(run_process_ok(add, soon(), {}));
  const auto given = run(*connect_to(access), "true");
  EXPECT_TRUE(given) << to_string(given.error());
  // Nothing but the agent: no key in any file.
  const auto alone = run(
      *connect_to(alias("atlas", "Host atlas\n  HostName 127.0.0.1\n  IdentityFile /nowhere\n")),
      "true");
  EXPECT_TRUE(alone) << to_string(alone.error());
}

TEST_F(SshSettingsTest, KeyThatSshPassesOverIsNamed) {
  const std::string locked = sshd_.file("passed_over");
  run_program({"ssh-keygen", "-q", "-t", "ed25519", "-N", "secret", "-f", locked});
  const std::string config = "Host atlas\n  HostName 127.0.0.1\n  IdentityFile " + locked + "\n";
  const auto refused = run(*connect_to(alias("atlas", config)), "true");
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error().what, HasSubstr("Permission denied"));
  EXPECT_THAT(refused.error().what, HasSubstr("ssh-add " + locked));
  must_write(locked, read_file(key()).value(), 0644);
  const auto open = run(*connect_to(alias("atlas", config)), "true");
  ASSERT_FALSE(open);
  EXPECT_THAT(open.error().what, HasSubstr("chmod 600"));
}

// As people do whose login asks for more than a key: ssh goes through a connection that is open.
TEST_F(SshSettingsTest, ConnectionThatTheUserHasOpenIsShared) {
  const std::string config =
      "Host atlas\n  HostName 127.0.0.1\n  ControlPath " + sshd_.file("open") + "\n";
  const SshAccess access = alias("atlas", config + "  IdentityFile /nowhere\n");
  EXPECT_FALSE(run(*connect_to(access), "true"));
  ProcessSpec spec;
  spec.argv = {"ssh", "-M",  "-N",   "-F", alias("atlas", config).ssh_config_file,
               "-i",  key(), "atlas"};
  const auto master = LocalProcess::start(spec).value();
  ASSERT_TRUE(
      testing_support::eventually([this] { return std::filesystem::exists(sshd_.file("open")); }));
  for (int i = 0; i < 2; ++i) {
    const auto said = run(*connect_to(access), "true");
    EXPECT_TRUE(said) << to_string(said.error());
  }
  EXPECT_TRUE(still_runs(master->pid())) << "it is the user's, and not ours to end";
}

TEST_F(SshSettingsTest, HostThatOnlyHasACertificate) {
  const std::string ca = sshd_.file("ca");
  run_program({"ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", ca});
  const TestSshd server({.extra_config = "HostCertificate " + ca + "-host-cert.pub\n"});
  must_write(ca + "-host.pub", read_file(server.file("host_ed25519.pub")).value());
  const auto sign = [&](const std::string& from_until) {
    run_program({"ssh-keygen", "-q", "-s", ca, "-I", "host", "-h", "-n", "127.0.0.1", "-V",
                 from_until, ca + "-host.pub"});
  };
  SshAccess access = server.access(Transport::automatic);
  access.known_hosts_file = sshd_.file("authorities");
  must_write(access.known_hosts_file,
             "@cert-authority 127.0.0.* " + read_file(ca + ".pub").value());
  sign("-1w:+1w");
  const auto good = run(*connect_to(access), "true");
  EXPECT_TRUE(good) << to_string(good.error());
  sign("-2w:-1w");
  const auto expired = run(*connect_to(access), "true");
  ASSERT_FALSE(expired);
  EXPECT_EQ(expired.error().code, Errc::host_key);
  EXPECT_THAT(expired.error().what, HasSubstr("expired"));
}

TEST_F(SshSettingsTest, BadConfigurationIsNamedWithItsPlace) {
  const auto remote = make_remote("atlas", alias("atlas", "Host atlas\n  Prot 2222\n"));
  ASSERT_FALSE(remote);
  EXPECT_EQ(remote.error().code, Errc::usage);
  EXPECT_THAT(remote.error().what, HasSubstr("line 2: Bad configuration option: prot"));
}

TEST_F(SshSettingsTest, SaidInFullItReachesTheSameNode) {
  const auto full = said_in_full(
      alias("atlas", "Host atlas\n  HostName 127.0.0.1\n  IdentityFile " + key() + "\n"));
  ASSERT_TRUE(full);
  EXPECT_EQ(full->host, "127.0.0.1");
  EXPECT_EQ(full->port, sshd_.port());
  EXPECT_EQ(full->identity_file, key());
  EXPECT_EQ(full->ssh_config_file, "");
  EXPECT_TRUE(run(*connect_to(*full), "true"));
  EXPECT_FALSE(said_in_full(alias("atlas", "Host atlas\n  ProxyJump gate\n")));
}

}  // namespace
}  // namespace ernstfall
