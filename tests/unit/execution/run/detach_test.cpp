// detach_test: when a rehearsal may detach the standby's disk to copy it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/mocks/sim_injection.h"
#include "tests/unit/execution/run/state_testing.h"

namespace ernstfall::detach_test {
namespace {

struct Occasion {
  bool is_unattended = true;
  bool is_disposable = false;
  bool is_allowed = false;
  bool has_lvm = false;
};

// Whether a copy was made and examined.
bool copies(const Occasion& occasion) {
  sim::SimCluster sim({"prod", "mirror"});
  sim.cluster.disposable = occasion.is_disposable;
  sim.cluster.time_scale = 0.01;
  sim.cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
  sim.cluster.nodes[0].roles = {"drbd-primary"};
  sim.cluster.nodes[1].roles = {"drbd-secondary"};
  if (occasion.is_allowed) sim.cluster.nights.emplace().detach = true;
  sim["prod"].state_text = sim["mirror"].state_text = sim::kHealthyReplica;
  bool is_copied = false;
  sim["prod"].script = sim["mirror"].script = [](const RemoteCommand& command) {
    ExecResult result;
    result.exit_code = 0;
    if (command.stdin_text.find("\ndescribe_volume ") != std::string::npos)
      result.out = "ext4\nplain\n/\n";
    return result;
  };
  Scenario scenario;
  scenario.faults = {{"drbd.rehearse", "mirror", {}}};
  scenario.faults.front().hold = scenario.settle_max = std::chrono::seconds(1);
  sim::SimInjection injection(sim);
  injection.is_unattended = occasion.is_unattended;
  injection.service = Outcome::ok;
  add_replica(injection.plan.state, "prod").role = "Primary";
  injection.plan.faults.push_back({scenario.faults.front(), {}});
  injection.plan.faults.front().keeps_replicating = occasion.has_lvm;
  injection.progress.on_phase = [&is_copied](std::string_view phase) {
    is_copied = is_copied || phase == "hold";
  };
  const std::vector<std::string> aborted = injection.run(scenario);
  const std::vector<Event> events = injection.history().events;
  const bool says_why = std::ranges::any_of(events, [](const Event& event) {
    return event.kind == kinds::kRehearsalStep &&
           event.text.find("nights.detach") != std::string::npos;
  });
  EXPECT_NE(is_copied, says_why) << testing::PrintToString(aborted);
  return is_copied;
}

TEST(Detach, NeedsAPersonOrTheOwnersConsent) {
  EXPECT_FALSE(copies({}));
  EXPECT_TRUE(copies({.is_unattended = false}));
  EXPECT_TRUE(copies({.is_disposable = true}));
  EXPECT_TRUE(copies({.is_allowed = true}));
  EXPECT_TRUE(copies({.has_lvm = true}));
}

}  // namespace
}  // namespace ernstfall::detach_test
