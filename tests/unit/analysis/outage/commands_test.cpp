// commands_test: the notes that come with the commands of the advice.
#include "harness/analysis/outage/commands.h"

#include <gtest/gtest.h>

namespace ernstfall::outage {
namespace commands_test {
namespace {

bool has_note(Act act, const Member& away, const Member& running) {
  const State state{{away, running}, "prod"};
  return !commands_for({{act, away.node}}, state, Cluster(), {}).note.empty();
}

Member running_as(const std::string& node, bool is_primary) {
  return {node, true, Presence::drbd_up, is_primary, Disk::up_to_date};
}

TEST(BringingBack, WarnsOfAnyCopyThatBootsBesideAWriter) {
  for (const Act act : {Act::start_node, Act::reach_node}) {
    EXPECT_TRUE(has_note(act, {"prod", true, Presence::off}, running_as("mirror", true)));
    EXPECT_TRUE(has_note(act, {"mirror", true, Presence::off}, running_as("prod", true)));
  }
}

TEST(BringingBack, DoesNotWarnWhereNoSecondWriterCanArise) {
  EXPECT_FALSE(
      has_note(Act::start_node, {"prod", true, Presence::off}, running_as("mirror", false)));
  EXPECT_FALSE(has_note(Act::start_node, {"load", false, Presence::off}, running_as("prod", true)));
}

}  // namespace
}  // namespace commands_test
}  // namespace ernstfall::outage
