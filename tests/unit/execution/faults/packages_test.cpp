// packages_test: which processes count as a package manager at work.
#include "tests/mocks/fake_root.h"

namespace ernstfall {
namespace {

TEST(PackageManager, IsNamedButNotTheHelperThatAlwaysRuns) {
  testing_support::FakeRoot node;
  const auto at_work = [&] {
    return node.said("harness/foundation/node_scripts/packages.sh", "package_manager");
  };
  node.write("/proc/7/comm", "unattended-upgr\n");
  node.write("/proc/7/cmdline", "python3 unattended-upgrade-shutdown --wait-for-signal");
  node.write("/proc/8/comm", "apt-cacher-ng\n");
  EXPECT_EQ(at_work(), "");
  node.write("/proc/9/comm", "unattended-upgr\n");
  EXPECT_EQ(at_work(), "unattended-upgrades\n");
  node.write("/proc/9/comm", "dkms\n");
  EXPECT_EQ(at_work(), "dkms\n");
}

}  // namespace
}  // namespace ernstfall
