// kubelet_test: the kubelet's limits, wherever people set them.
#include "tests/mocks/fake_root.h"

namespace ernstfall {
namespace {

// Of 100 GB of space, 1000 inodes and 1 GB of memory.
std::string kubelet_limits_with(const std::vector<std::pair<std::string, std::string>>& files) {
  testing_support::FakeRoot node;
  for (const auto& [path, text] : files) node.write(path, text);
  return node.said("harness/foundation/node_scripts/kubelet.sh",
                   "printf '%s ' $(kubelet_limit space 100000000000; kubelet_limit inodes 1000; "
                   "kubelet_limit memory 1000000000)");
}

TEST(KubeletLimits, AreTheDefaultsOfEachDistribution) {
  EXPECT_EQ(kubelet_limits_with({}), "0 0 0 ");
  EXPECT_EQ(kubelet_limits_with({{"/var/lib/rancher/k3s/agent/x", ""}}), "15000000000 0 0 ");
  EXPECT_EQ(kubelet_limits_with({{"/etc/kubernetes/kubelet.conf", ""}}),
            "15000000000 50 104857600 ");
}

TEST(KubeletLimits, ComeFromArgumentsAndFiles) {
  EXPECT_EQ(
      kubelet_limits_with(
          {{"/etc/rancher/k3s/config.yaml",
            "kubelet-arg:\n- \"eviction-hard=memory.available<200M,nodefs.available<2Gi\"\n"
            "- eviction-minimum-reclaim=nodefs.available=30%\n- image-gc-high-threshold=99\n"}}),
      "2147483648 0 200000000 ");
  EXPECT_EQ(
      kubelet_limits_with(
          {{"/proc/5/comm", "kubelet\n"},
           {"/proc/5/cmdline", "kubelet --config /etc/own.yaml --v=2"},
           {"/etc/own.yaml",
            "evictionHard: {nodefs.inodesFree: \"10%\"}\nevictionSoft:\n  imagefs.available: 20%\n"
            "  # nodefs.available: 50%\nevictionMinimumReclaim:\n  nodefs.available: 40%\n"}}),
      "20000000000 100 0 ");
}

}  // namespace
}  // namespace ernstfall
