// volumes_test: a service whose volume has given up is not waited for as if it could come back.
#include "harness/run/volumes.h"

#include <gtest/gtest.h>

#include "tests/mocks/sim_nodes.h"

namespace ernstfall {
namespace {

using namespace std::chrono_literals;

class VolumesTest : public ::testing::Test {
 protected:
  VolumesTest() { sim_.cluster.time_scale = 0.01; }  // 30 s that nobody has to wait for
  // Asks as a run does, for so long.
  std::string ask(Nanos at_most) {
    VolumeWatch watch(*sim_.set);
    for (const Deadline deadline = Deadline::after(at_most); !deadline.expired();) {
      if (std::string dead = watch.given_up(); !dead.empty()) return dead;
      sleep_until(deadline.at_most(5ms), {});
    }
    return {};
  }
  sim::SimCluster sim_{{"prod", "mirror"}};
};

TEST_F(VolumesTest, OneThatRefusesWritesForLongHasGivenUp) {
  sim_["prod"].state_text = "== refused-writes\n/srv/cloud: Read-only file system\n";
  EXPECT_EQ(ask(1min), "prod: /srv/cloud: Read-only file system");
}

TEST_F(VolumesTest, AMomentOrANodeThatDoesNotAnswerIsNoSuchThing) {
  sim_["prod"].state_text = "== refused-writes\n/srv/cloud: Read-only file system\n";
  sim_.cluster.time_scale = 1;  // so that a slow machine cannot stretch the moment past the limit
  EXPECT_EQ(ask(200ms), "");
  sim_.cluster.time_scale = 0.01;
  sim_["prod"].on = false;
  EXPECT_EQ(ask(1s), "");
}

}  // namespace
}  // namespace ernstfall
