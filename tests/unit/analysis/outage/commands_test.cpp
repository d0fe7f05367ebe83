// commands_test: what the advice gives to type, and the notes that come with it.
#include "harness/analysis/outage/commands.h"

#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"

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

using testing::ElementsAre;

Replica replica_on(const std::string& node, const std::string& resource, const std::string& disk,
                   const std::map<std::string, std::string>& connection_by_peer) {
  DrbdNodeState state;
  state.role = "Secondary";
  state.volumes[0].disk = disk;
  for (const auto& [peer, connection] : connection_by_peer)
    state.connections[peer].connection = connection;
  return {.node = node, .resource = resource, .state = state};
}

Argv typed_for(const std::vector<Action>& actions, const std::vector<Replica>& replicas) {
  const State state{{running_as("prod", true), running_as("mirror", false), {"load", false}},
                    "prod"};
  Argv lines;
  for (const OperatorStep& step : commands_for(actions, state, Cluster(), replicas).steps)
    lines.push_back(step.on + ": " + join(step.run, " "));
  return lines;
}

TEST(StuckResync, IsRestartedOnlyForTheResourceThatIsBehindAndOnlyToItsSource) {
  const std::map<std::string, std::string> both{{"prod", "Connected"}, {"load", "Connected"}};
  EXPECT_THAT(
      typed_for({{Act::disconnect, "mirror", "prod"}, {Act::connect, "mirror", "prod"}},
                {replica_on("mirror", "files", "Outdated", both),
                 replica_on("mirror", "mail", "UpToDate", both)}),
      ElementsAre("mirror: drbdadm disconnect files:prod", "mirror: drbdadm connect files:prod"));
}

TEST(KeepingApart, DisconnectsOnlyWhatIsStillTryingToConnect) {
  EXPECT_THAT(typed_for({{Act::disconnect, "mirror", "prod"}},
                        {replica_on("mirror", "files", "UpToDate",
                                    {{"prod", "Connecting"}, {"load", "Connecting"}}),
                         replica_on("mirror", "mail", "UpToDate", {{"prod", "StandAlone"}})}),
              ElementsAre("mirror: drbdadm disconnect files:prod"));
}

TEST(Tiebreaker, IsRestartedOnlyForTheResourceInWhichItRefusesThePrimary) {
  EXPECT_THAT(typed_for({{Act::restart_drbd, "load", "prod"}, {Act::connect, "load", "prod"}},
                        {replica_on("load", "files", "Diskless", {{"prod", "StandAlone"}}),
                         replica_on("load", "mail", "Diskless", {{"prod", "Connected"}})}),
              ElementsAre("load: drbdadm down files", "load: drbdadm up files"));
}

}  // namespace
}  // namespace commands_test
}  // namespace ernstfall::outage
