// volumes_test: a service whose volume has given up is not waited for as if it could come back.
#include "harness/execution/run/state/volumes.h"

#include <gtest/gtest.h>

#include "tests/mocks/sim_nodes.h"

namespace ernstfall {
namespace {

using namespace std::chrono_literals;

class VolumesTest : public ::testing::Test {
 protected:
  // Asks as a run does, for so long.
  std::string ask(Nanos at_most) {
    VolumeWatch watch(*sim_.set);
    for (const Deadline deadline = Deadline::after(at_most); !deadline.expired();) {
      if (std::string dead = watch.given_up(); !dead.empty()) return dead;
      sleep_until(deadline.at_most(100ms), {});
    }
    return {};
  }
  sim::Scheduler time_;
  sim::SimCluster sim_{{"prod", "mirror"}};
};

TEST_F(VolumesTest, AVolumeThatKeepsRefusingWritesIsDead) {
  sim_["prod"].state_text = "== refused-writes\n/srv/cloud: Read-only file system\n";
  EXPECT_EQ(ask(1min), "prod: /srv/cloud: Read-only file system");
}

TEST_F(VolumesTest, NeitherABriefRefusalNorASilentNodeCountsAsDead) {
  sim_["prod"].state_text = "== refused-writes\n/srv/cloud: Read-only file system\n";
  EXPECT_EQ(ask(35s), "");
  sim_["prod"].on = false;
  EXPECT_EQ(ask(2min), "");
}

}  // namespace
}  // namespace ernstfall
