// topology_shipped_test: what `k3s` and `runs: opencloud` add to a topology, and what they leave alone.
#include "lab/topology_shipped.h"

#include <gmock/gmock.h>

#include "harness/foundation/core/files.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

TEST(ImpliedByTopology, FillsInOnlyWhatTheFileLeavesOut) {
  const testing_support::TempFolder folder;
  std::filesystem::create_directory(folder.path() / "mine");
  ASSERT_TRUE(write_file_atomic(folder.path() / "lab.yaml", R"(lab: l
nodes: {a: {address: 10.77.0.11, memory: 1GiB}, b: {address: 10.77.0.12}, c: {address: 10.77.0.13}}
drbd: {resource: r0, primary: a, secondary: b, size: 512MiB}
k3s: {server: c}
service: {name: cloud.lab.test, user: admin, ingress: c, runs: opencloud}
overlay: [k3s/root, owner/root, mine]
packages: [runc, jq]
)"));
  const auto lab = load_topology(folder.path() / "lab.yaml");
  ASSERT_TRUE(lab) << to_string(lab.error());
  EXPECT_EQ(lab->drbd_bytes, 512U << 20U);
  EXPECT_EQ(lab->find("a")->memory_bytes, 1ULL << 30U);
  EXPECT_EQ(lab->find("b")->memory_bytes, 2ULL << 30U);
  EXPECT_EQ(lab->find("c")->memory_bytes, LabNode().memory_bytes);
  const auto shipped = shipped_topologies();
  EXPECT_THAT(
      lab->overlays,
      testing::ElementsAre(shipped / "opencloud/root", shipped / "k3s/root", shipped / "owner/root",
                           shipped / "k3s-opencloud/root", folder.path() / "mine"));
  EXPECT_THAT(lab->packages,
              testing::ElementsAre("runc", "jq", "containerd", "containernetworking-plugins",
                                   "iptables", "conntrack", "busybox-static", "openssl", "psmisc"));
}

TEST(ImpliedByTopology, ListedOverlaysAreNotRepeated) {
  EXPECT_EQ(load_topology(*named_topology("opencloud"))->overlays.size(), 1U);
}

}  // namespace
}  // namespace ernstfall
