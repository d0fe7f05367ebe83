// hoster_test: the key `hoster` of a topology, and what it gives the nodes.
#include "lab/hoster/hoster.h"

#include <gmock/gmock.h>

#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using testing::HasSubstr;

class LabHosterTest : public ::testing::Test {
 protected:
  void SetUp() override { ::setenv("XDG_CACHE_HOME", cache_.path().c_str(), 1); }

  static LabStore lab_with(const std::string& rest) {
    return LabStore::create("l", R"(lab: l
nodes: {a: {address: 10.77.0.11}, b: {address: 10.77.0.12}, c: {address: 10.77.0.13}}
drbd: {resource: r0, primary: a, secondary: b}
)" + rest)
        .value();
  }
  static std::string refusal(const std::string& rest) {
    const auto topology = lab_with(rest).topology();
    return topology ? "" : to_string(topology.error());
  }

  const std::string service_ = "service: {name: cloud.test, user: u, ingress: c}\n";
  testing_support::TempFolder cache_;
};

TEST_F(LabHosterTest, TheAddressIsPrivateAndOutsideOfTheNetwork) {
  for (const std::string address : {"10.77.0.99", "10.77.0.255", "192.0.2.1", "172.32.0.1", "1.2"})
    EXPECT_THAT(refusal(service_ + "hoster: {address: " + address + "}"),
                HasSubstr("private IPv4 address outside of 10.77.0.0/24"))
        << address;
  for (const std::string address : {"10.77.1.0", "172.31.0.1", "192.168.78.1"})
    EXPECT_EQ(refusal(service_ + "hoster: {address: " + address + "}"), "");
}

TEST_F(LabHosterTest, ItNeedsAnIngressAndTheLabsOwnNetwork) {
  const std::string hoster = "hoster: {address: 10.78.0.1}\n";
  EXPECT_THAT(refusal(hoster), HasSubstr("with an \"ingress\""));
  EXPECT_THAT(refusal(service_ + hoster + "machines: libvirt"), HasSubstr("not with"));
}

TEST_F(LabHosterTest, NodesGetOneSecretTokenAndARouteThroughTheGateway) {
  const LabStore store = lab_with(service_ + "hoster: {address: 10.78.0.1}");
  const Topology lab = store.topology().value();
  EXPECT_EQ(lab.hoster_url(), "http://10.77.0.1:8090");
  const auto files = [&] {
    Seed seed;
    EXPECT_TRUE(add_hoster_files(seed, store, lab));
    return seed.finish().value();
  };
  const std::string first = files();
  constexpr std::size_t kModeToNameBytes = 96;
  EXPECT_EQ(first.substr(first.find("seed/etc/hoster/token") - kModeToNameBytes, 8), "00008180")
      << "a file with mode 0600";
  EXPECT_EQ(first, files());
  EXPECT_THAT(first, HasSubstr("10.78.0.1/32 via 10.77.0.1"));
}

}  // namespace
}  // namespace ernstfall
