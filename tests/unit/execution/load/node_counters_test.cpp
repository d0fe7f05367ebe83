// node_counters_test: from two readings to how busy a node was.
#include "harness/execution/load/node_counters.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace ernstfall {
namespace {

TEST(NodeCounters, TheBusiestDiskAndCardCountAndARebootSaysNothing) {
  const std::string before =
      "time s 100\nprocessor ticks 0 0\nmemory kB 100 90\ndisk a 0\ndisk b 0\ncard eth0 0 0 "
      "-1\ncard eth1 0 0 100\n";
  const std::string after =
      "time s 110\nprocessor ticks 900 100\nmemory kB 100 25\ndisk a 9500\ndisk b 10\ncard eth0 "
      "25e6 0 -1\ncard eth1 0 100e6 100\n";
  EXPECT_EQ(use_between(before, after),
            nlohmann::json::parse(R"({"processor_percent": 90, "memory_percent": 75,
      "disk_percent": 95, "link_percent": 80, "in_bits_per_s": 20e6, "out_bits_per_s": 80e6})"));
  EXPECT_TRUE(use_between(before, "time s 3\nprocessor ticks 9 1\n").is_null());
  EXPECT_TRUE(use_between("", after).is_null());
  EXPECT_TRUE(use_between(before, "").is_null());
}

}  // namespace
}  // namespace ernstfall
