// timed_crashes: their length, their early end, and the proof that a node returns by itself.
#include "harness/execution/run/timed_crashes.h"

#include <algorithm>

#include "harness/execution/faults/node/timed_crash.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {

Status lengthen_crashes(const NodeSet& nodes, PlannedStep& planned, Nanos longest_hold,
                        std::uint64_t seed, const std::stop_token& stop) {
  const auto is_held = [](const FaultPlan& plan) {
    return plan.restarts_after && !plan.ends_by_itself;
  };
  if (longest_hold <= planned.step.hold) return {};
  // Even a step without a crash may get one, because its target is chosen again when it begins.
  planned.longest_hold = longest_hold;
  if (std::ranges::none_of(planned.plans, is_held)) return {};
  add_once(
      planned.price_notes,
      fmt::format("{} on {}: a crash is timed beforehand, so the node stays down for all of {}",
                  planned.step.fault, planned.step.on, format_roughly(longest_hold)));
  return update_plan(nodes, planned, seed, stop);
}

Nanos cut_crash_short(RunContext& run, FaultPlan& plan, Deadline restarts_at) {
  // The power control would gain nothing on this, and might hit the node's boot.
  constexpr Nanos kSoon = std::chrono::seconds(15);  // scaled
  const Nanos left = restarts_at.remaining();
  auto* revive = std::get_if<ReviveAction>(&plan.undo.front());
  if (revive != nullptr && left > run.cluster.scaled(kSoon)) {
    revive->grace = Nanos();
    return Nanos();
  }
  if (left > Nanos())
    run.progress.note(fmt::format("{} restarts by itself in {}", plan.node, format_roughly(left)));
  return left;
}

void note_return(RunContext& run, const FaultPlan& plan, Deadline restarts_at) {
  const auto said = run.executor.perform(
      judge_return(plan, steady_now() - restarts_at.time(), !run.cluster.is_unattended), {});
  if (!said)
    run.progress.warn("its return was not recorded: " + to_string(said.error()));
  else if (!said->empty())
    run.progress.note(*said);
}

}  // namespace ernstfall
