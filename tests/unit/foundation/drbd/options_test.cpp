// options_test: what drbdsetup and drbdadm print, in every dialect, as read by one reader.
#include "harness/foundation/drbd/options.h"

#include <gmock/gmock.h>

#include "harness/foundation/drbd/members.h"

namespace ernstfall {
namespace {

using testing::ElementsAre;

DrbdOptions read(std::string_view text) {
  const auto options = parse_drbd_options(text);
  EXPECT_TRUE(options) << to_string(options.error());
  return options.value_or(DrbdOptions{});
}

TEST(DrbdOptions, QuotesCommentsAndLinesAreAsInDrbdsOwnFiles) {
  const DrbdOptions options = read(R"(# resource r0 on a: not ignored, not stacked
resource "r0" {
    net { cram-hmac-alg sha256; verify-alg ""; } handlers
    {
        split-brain "/usr/lib/drbd/notify.sh \"me\" # {;}"; # said by mail
        address          ipv4 192.168.42.1:7789; # on a_b
;
    }
}
)");
  ASSERT_EQ(options.all.size(), 4U);
  EXPECT_THAT(options.all[0].blocks, ElementsAre("resource \"r0\"", "net"));
  EXPECT_EQ(options.all[1].value, "");
  EXPECT_EQ(options.all[1].printed, "\"\"");
  EXPECT_EQ(options.all[2].value, "/usr/lib/drbd/notify.sh \"me\" # {;}");
  EXPECT_EQ(options.all[2].block(), "handlers");
  EXPECT_EQ(options.all[3].value, "ipv4 192.168.42.1:7789");
}

TEST(DrbdOptions, WhatIsCutOffOrSomethingElseIsRefused) {
  for (const char* text : {"resource r0 {\n net {\n protocol C;\n }\n", "resource r0 { a b }", "}",
                           "{ }", "resource r0 { a \"b;\n}", "'r0' not defined in your config"})
    EXPECT_FALSE(parse_drbd_options(text)) << text;
}

TEST(DrbdMembers, AreFoundInEveryDialect) {
  const auto resources = drbd_members(read(R"(
resource r0 {
    volume 0 { device minor 0; disk /dev/vg0/r0; meta-disk internal; }
    volume 7 { device minor 7; disk /dev/vg0/b; meta-disk /dev/vg0/md [0]; }
    on a.home.example b { node-id 0; }
    on c { node-id 2; volume 0 { disk none; } volume 7 { disk none; } address ipv6 [fd00::3]:7789; }
    connection { path { host a address ipv4 203.0.113.11:7789; host c address ipv4 203.0.113.13:7789; } }
}
resource "with-U" {
    stacked-on-top-of r0 { device minor 10; address ipv4 192.168.42.1:7789; }
    floating ipv4 192.168.42.2:7789 { disk /dev/sda6; }
})"));
  ASSERT_EQ(resources.size(), 2U);
  const auto& hosts = resources[0].hosts;
  ASSERT_EQ(hosts.size(), 2U);
  EXPECT_THAT(hosts[0].names, ElementsAre("a.home.example", "b"));
  EXPECT_EQ(hosts[0].disk, "/dev/vg0/r0");
  EXPECT_EQ(hosts[1].disk, "none");
  EXPECT_EQ(hosts[1].address, "fd00::3");
  EXPECT_TRUE(hosts[0].is("a", {}));
  EXPECT_TRUE(hosts[0].is("b", {}));
  EXPECT_FALSE(hosts[0].is("home", {"fd00::3"}));
  EXPECT_EQ(resources[1].resource, "with-U");
  ASSERT_EQ(resources[1].hosts.size(), 2U);
  EXPECT_EQ(resources[1].hosts[0].text(), "192.168.42.1");
  EXPECT_TRUE(resources[1].hosts[1].is("x", {"192.168.42.2/24"}));
}

TEST(DrbdAddresses, AreFoundInEveryDialect) {
  for (const char* text :
       {"on a { address ipv4 203.0.113.7:7789; }", "host a address ipv4 203.0.113.7:7789;",
        "floating ipv4 203.0.113.7:7789 { node-id 0; }",
        "path { _this_host ipv4 203.0.113.7:7789; }",
        "_remote_host { address ipv4 203.0.113.7:7789; }",
        "host a address ipv4 203.0.113.7:7789 via proxy on b { inside ipv4 127.0.0.1:7789; }"})
    EXPECT_THAT(drbd_addresses(read(text)), ElementsAre("ipv4 203.0.113.7:7789")) << text;
  EXPECT_EQ(drbd_host_of("ipv6 [2001:db8::7]:7789"), "2001:db8::7");
}

TEST(DrbdQuorum, IsANumberAsWellIfItIsMoreThanHalf) {
  for (const char* on : {"majority", "all", "2", "3"}) EXPECT_TRUE(is_drbd_quorum(on, 3)) << on;
  for (const char* off : {"off", "", "1", "2x"}) EXPECT_FALSE(is_drbd_quorum(off, 3)) << off;
  EXPECT_FALSE(is_drbd_quorum("2", 4));
}

}  // namespace
}  // namespace ernstfall
