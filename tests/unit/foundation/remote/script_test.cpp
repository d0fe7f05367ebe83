// script_test: the parts of remote that need no server: key files, algorithms, messages.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/foundation/remote/openssh_error.h"
#include "harness/foundation/remote/ssh2_diagnosis.h"
#include "harness/foundation/remote/ssh_key_file.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;

TEST(KeyFiles, AreClassifiedWithoutDecryption) {
  EXPECT_EQ(classify_private_key("-----BEGIN RSA PRIVATE KEY-----\nAAAA\n").type, "ssh-rsa");
  EXPECT_TRUE(classify_private_key("-----BEGIN ENCRYPTED PRIVATE KEY-----\n").encrypted);
  EXPECT_TRUE(
      classify_private_key("-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n").encrypted);
  for (const char* junk : {"", "-----BEGIN ", "-----BEGIN OPENSSH PRIVATE KEY-----\nAAA",
                           "-----BEGIN OPENSSH PRIVATE KEY-----\n!!!!\n-----END"})
    EXPECT_EQ(classify_private_key(junk).type, "") << junk;
}

std::string name_list(const std::string& names) {
  std::string bytes{'\0', '\0', '\0', static_cast<char>(names.size())};
  return bytes + names;
}

TEST(Diagnosis, ReadsTheServersOfferAndSurvivesAnyTruncation) {
  std::string bytes = "notice\r\nSSH-2.0-test\r\n";
  bytes += std::string("\0\0\1\0\4", 5) + '\x14' + std::string(16, 'c');
  for (const char* names : {"kex-a", "host-a,host-b", "c1,c2", "c1,c2", "mac", "mac"})
    bytes += name_list(names);
  const auto offer = parse_server_offer(bytes);
  ASSERT_TRUE(offer);
  EXPECT_EQ(offer->host_key, (std::vector<std::string>{"host-a", "host-b"}));
  for (std::size_t size = 0; size < bytes.size(); ++size)
    EXPECT_FALSE(parse_server_offer(std::string_view(bytes).substr(0, size))) << size;
  const SshAlgorithms ours{{"kex-a"}, {"host-b"}, {"c9"}, {"mac"}};
  const std::string text = missing_algorithms(*offer, ours, "we");
  EXPECT_EQ(text, "no common cipher: the node offers c1, c2; we knows c9");
}

TEST(OpensshErrors, AreSortedByTheClientsMessage) {
  const SshSettings settings;
  const auto code = [&](std::string_view text) { return openssh_error(text, "n", settings).code; };
  EXPECT_EQ(code("Host key verification failed.\n"), Errc::host_key);
  EXPECT_EQ(code("root@h: Permission denied (publickey).\n"), Errc::auth);
  EXPECT_EQ(code("ssh: connect to host h port 22: Connection refused\n"), Errc::unreachable);
  EXPECT_EQ(code("Unable to negotiate with h: no matching cipher found\n"), Errc::unsupported);
  EXPECT_EQ(code(""), Errc::unreachable);
  const Error gone = openssh_error("ssh: Could not resolve hostname h: Unknown.\n", "n", settings);
  EXPECT_EQ(gone.what, "ssh: Could not resolve hostname h: Unknown");
  const Error changed = openssh_error(
      "@@@@\n@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @\nHost key verification failed.\n",
      "n", settings);
  EXPECT_THAT(changed.what, HasSubstr("another machine"));
}

TEST(MakeRemote, RefusesWhatCannotWork) {
  SshAccess access;
  EXPECT_EQ(make_remote("n", access).error().code, Errc::usage);
  access.host = "-oProxyCommand=touch";
  EXPECT_THAT(make_remote("n", access).error().what, HasSubstr("dash"));
  access.host = "10.0.0.1";
  EXPECT_TRUE(make_remote("n", access)) << "its key is the ssh client's affair";
  access.port = 70000;
  EXPECT_THAT(make_remote("n", access).error().what, HasSubstr("70000"));
}

}  // namespace
}  // namespace ernstfall
