// fresh_start_test: how a node tells since when it and its service are up.
#include <gtest/gtest.h>

#include "tests/mocks/fake_root.h"

namespace ernstfall {
namespace {

TEST(FreshStart, CountsFromTheLatestStart) {
  const auto up_s = [](const std::string& stamps_us) {
    testing_support::FakeRoot root;
    root.write("/proc/uptime", "500.70 900.00\n");
    root.tool("systemctl", "printf '%s\\n\\n' " + stamps_us);
    root.write("/etc/arguments", "set -- cloud.service srv-cloud.mount\n");
    root.write("/etc/script",
               testing_support::with_sourced("harness/execution/run/guards/fresh_start.sh"));
    return root.said("/dev/null", ". /etc/arguments; . /etc/script");
  };
  EXPECT_EQ(up_s("0 0"), "500\n");
  EXPECT_EQ(up_s("470000000 20000000"), "30\n");
  EXPECT_EQ(up_s("500600000"), "0\n");
  EXPECT_EQ(up_s("90000000000"), "500\n") << "a container may have an uptime of its own";
}

}  // namespace
}  // namespace ernstfall
