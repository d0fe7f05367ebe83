// known_hosts_test: the same known_hosts files, judged by the ssh client and by us.
#include "harness/foundation/remote/known_hosts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/foundation/remote/sshd_fixture.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;

TEST(KnownHostsNames, ArePatternsAndNegationsInAnyCase) {
  EXPECT_TRUE(names_host("atlas", "atlas"));
  EXPECT_TRUE(names_host("borg,Atlas.Example.ORG", "atlas.example.org"));
  EXPECT_TRUE(names_host("at?as*", "atlas"));
  EXPECT_TRUE(names_host("*a*s*", "atlas"));
  EXPECT_TRUE(names_host("[192.0.2.*]:22??", "[192.0.2.11]:2222"));
  EXPECT_TRUE(names_host("*,!borg", "atlas"));
  for (const char* other : {"atla", "atlas2", "?atlas", "*,!at*", "!borg", "", "a*b"})
    EXPECT_FALSE(names_host(other, "atlas")) << other;
}

class KnownHostsFile : public ::testing::Test {
 protected:
  bool ssh_accepts(const std::string& file) const {
    ProcessSpec spec;
    spec.argv = {"ssh",  "-F",
                 "none", "-T",
                 "-i",   sshd_.user_key("ed25519"),
                 "-p",   std::to_string(sshd_.port())};
    for (const std::string& option :
         {std::string("BatchMode=yes"), std::string("StrictHostKeyChecking=yes"),
          std::string("UpdateHostKeys=no"), std::string("IdentitiesOnly=yes"),
          "UserKnownHostsFile=" + file})
      spec.argv.insert(spec.argv.end(), {"-o", option});
    spec.argv.insert(spec.argv.end(), {"-l", sshd_.access().user, "127.0.0.1", "true"});
    const auto ended = run_process(spec, soon(), {});
    return ended && ended->ok();
  }

  Result<ExecResult> we_say(const std::string& file, Transport transport) const {
    SshAccess access = sshd_.access(transport);
    access.known_hosts_file = file;
    return run(*connect_to(access), "true");
  }

  std::string other_key() const { return other_.known_hosts_line("", "ed25519").substr(1); }

  const TestSshd sshd_;
  const TestSshd other_;
};

TEST_F(KnownHostsFile, IsJudgedAsSshJudgesIt) {
  const std::string port = std::to_string(sshd_.port());
  const std::string here = "[127.0.0.1]:" + port;
  std::string key = sshd_.known_hosts_line("", "ed25519").substr(1);
  key = key.substr(0, key.find(' ', 20));  // without its comment
  const std::string other = other_key();
  const std::string broken = key.substr(0, key.size() - 3);
  const std::vector<std::string> files{
      here + " " + key,
      "  \t" + here + "\t" + key + "\tsome comment\r",
      "127.0.0.1 " + key,  // without the port it is for all of them
      "127.0.0.? " + key,
      "[127.0.*]:* " + key,
      "[127.0.0.1]:1 " + key,
      "[127.0.0.1]:22 " + key,
      "*,!127.0.0.1," + here + " " + key,
      "*,!" + here + " " + key,
      "!127.0.0.1,!" + here + ",* " + key,
      "example.org," + here + " " + other,
      here + " " + other + here + " " + key,
      here + " " + other + "127.0.0.1 " + key,
      "127.0.0.1 " + other + here + " " + key,
      here + " " + broken,
      here + " ssh-rsa " + key.substr(key.find(' ') + 1),
      here + " " + key + "\n@revoked * " + key,
      "@revoked " + here + " " + key + "\n" + here + " " + key,
      "@revoked 192.0.2.* " + key + "\n" + here + " " + key,
      "@revoked * " + other + here + " " + key,
      "@revoked * " + broken + "\n" + here + " " + key,
      "@revoked *,!" + here + " " + key + "\n" + here + " " + key,
      "@cert-authority * " + key,
      "@cert-authority * " + other + here + " " + key,
      "@unheard-of " + here + " " + key,
      "@revoked " + here + " " + other + "@cert-authority * " + other + here + " " + key,
      "# " + here + " " + key,
      "",
  };
  int accepted = 0;
  for (const std::string& lines : files) {
    const std::string file = sshd_.file("judged");
    must_write(file, lines + "\n");
    const bool ssh = ssh_accepts(file);
    accepted += ssh ? 1 : 0;
    const auto ours = we_say(file, Transport::automatic);
    EXPECT_EQ(ours.has_value(), ssh) << lines << (ours ? "" : "\n" + to_string(ours.error()));
    if (!ssh) {
      EXPECT_FALSE(we_say(file, Transport::libssh2)) << "accepted alone:\n" << lines;
    }
  }
  EXPECT_GT(accepted, 8);
  EXPECT_LT(accepted, static_cast<int>(files.size()) - 8);
}

TEST_F(KnownHostsFile, ARevokedKeyIsNamed) {
  const std::string here = fmt::format("[127.0.0.1]:{}", sshd_.port());
  const std::string file = sshd_.file("revoked");
  must_write(file, sshd_.known_hosts_line(here, "ed25519") +
                       sshd_.known_hosts_line("@revoked *", "ed25519"));
  for (const Transport transport : {Transport::libssh2, Transport::openssh, Transport::automatic}) {
    const auto said = we_say(file, transport);
    ASSERT_FALSE(said);
    EXPECT_EQ(said.error().code, Errc::host_key);
    EXPECT_THAT(said.error().what, HasSubstr("@revoked"));
  }
}

}  // namespace
}  // namespace ernstfall
