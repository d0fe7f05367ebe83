// addresses_test: networks and URLs, also malformed ones.
#include "harness/foundation/core/addresses.h"

#include <gtest/gtest.h>

namespace ernstfall {
namespace {

TEST(Addresses, LieInNetworksOfTheirOwnFamily) {
  EXPECT_TRUE(is_in_network("192.0.2.200", "192.0.2.11/24"));
  EXPECT_TRUE(is_in_network("fd00::12", "fd00::11/64"));
  EXPECT_FALSE(is_in_network("fd01::12", "fd00::11/64"));
  for (const char* network : {"192.0.2.11/25", "192.0.2.200", "::/0", "192.0.2.0/33", "/", ""})
    EXPECT_FALSE(is_in_network("192.0.2.200", network)) << network;
  EXPECT_FALSE(is_in_network("atlas", "0.0.0.0/0"));
  EXPECT_FALSE(is_ip_address("fe80::1%1"));
}

TEST(Addresses, OnlyANetworkByItsFirstAddressHasABroadcastAddress) {
  EXPECT_EQ(broadcast_address("10.77.0.0/22"), "10.77.3.255");
  EXPECT_EQ(broadcast_address("10.77.1.0/22"), "");
  EXPECT_EQ(broadcast_address("ten/8"), "");
}

TEST(Addresses, TheHostOfAUrlHasNoUserPortOrBrackets) {
  EXPECT_EQ(host_of_url("https://Cloud.example.org:8443/a?b"), "Cloud.example.org");
  EXPECT_EQ(host_of_url("http://[fd00::1]:80/"), "fd00::1");
  EXPECT_EQ(host_of_url("qemu+ssh://root@load/system"), "load");
  for (const char* no_host : {"qemu:///system", "ssh://", ""})
    EXPECT_EQ(host_of_url(no_host), "") << no_host;
}

}  // namespace
}  // namespace ernstfall
