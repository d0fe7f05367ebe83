// ssh_keys_test: which host, port and user a node's `ssh:` means, whatever the user's ssh_config
// says.
#include <gtest/gtest.h>

#include "harness/foundation/core/files.h"
#include "harness/foundation/remote/ssh_settings.h"
#include "harness/input/cluster/cluster.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

class SshKeys : public ::testing::Test {
 protected:
  // "user@host:port", and the same after the file was stored in a run folder.
  std::string reached(const std::string& keys) const {
    const auto read =
        parse_cluster("cluster: home\nnodes:\n  a: {address: atlas, ssh: {" + keys + "}}\n",
                      folder_.path() / "home.yaml");
    if (!read) return to_string(read.error());
    const auto again = parse_cluster(dump_cluster(*read), "/elsewhere/cluster.yaml");
    const std::string first = place(read->nodes[0].ssh);
    const std::string stored = again ? place(again->nodes[0].ssh) : to_string(again.error());
    return first == stored ? first : first + ", and stored: " + stored;
  }

  static std::string place(const SshAccess& access) {
    const auto settings = ssh_settings(access);
    if (!settings) return to_string(settings.error());
    const SshAccess& full = settings->access;
    return fmt::format("{}@{}:{}", full.user, full.host, full.port);
  }

  const testing_support::TempFolder folder_;
  const Status written_ = write_file_atomic(folder_.path() / "config",
                                            "Host atlas\n  HostName 192.0.2.1\n  Port 2222\n"
                                            "  User watch\n  IdentityFile /nowhere\n");
};

TEST_F(SshKeys, AKeyAloneBypassesSshConfigExceptWithOpenssh) {
  ASSERT_TRUE(written_);
  EXPECT_EQ(reached("identity: key"), "root@atlas:22");
  EXPECT_EQ(reached("identity: key, transport: libssh2, known_hosts: k"), "root@atlas:22");
  EXPECT_EQ(reached("identity: key, user: me, port: 23, host: borg"), "me@borg:23");
  const std::string openssh = "transport: openssh, ssh_config: config";
  EXPECT_EQ(reached(openssh), "watch@192.0.2.1:2222");
  EXPECT_EQ(reached(openssh + ", port: 22, identity: key"), "watch@192.0.2.1:22");
  EXPECT_EQ(reached(openssh + ", port: 23, user: me"), "me@192.0.2.1:23");
  EXPECT_EQ(reached(openssh + ", user: \"\""), "watch@192.0.2.1:2222");
}

TEST_F(SshKeys, OmittedKeysGetTheDefaultsOfSsh) {
  ASSERT_TRUE(written_);
  EXPECT_EQ(reached("ssh_config: config"), "watch@192.0.2.1:2222");
  EXPECT_EQ(reached("ssh_config: config, identity: key"), "watch@192.0.2.1:2222");
  EXPECT_EQ(reached("ssh_config: config, user: me, port: 22"), "me@192.0.2.1:22");
  EXPECT_EQ(reached("ssh_config: config, host: borg, user: me"), "me@borg:22");
}

}  // namespace
}  // namespace ernstfall
