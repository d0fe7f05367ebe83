// check_plans: plans every fault of a scenario offline, so refusals come before any node is
// contacted.
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

// A soak skips faults refused at run time, but an invalid pick never becomes valid. A typed
// confirmation covers one supervised fault, not a random draw.
void check_picks(const Soak& soak, const Cluster& cluster, std::vector<std::string>& lines,
                 bool& only_refused) {
  for (const SoakPick& pick : soak.picks) {
    const FaultType* type = find_fault(pick.fault);
    const auto targets = resolve_targets(pick.on, cluster);
    if (type == nullptr || !targets) continue;
    if (type->destructive && !cluster.disposable) {
      lines.push_back(
          fmt::format("{}: {} may destroy data: a soak picks it only on a cluster marked "
                      "`disposable: true`",
                      pick.place, type->name));
      continue;
    }
    FaultStep step;
    step.fault = pick.fault;
    step.on = pick.on;
    step.params = pick.params;
    const auto plan = plan_fault({*cluster.find_node(targets->front()), "unknown", &cluster}, step);
    if (plan || plan.error().code == Errc::refused) continue;
    lines.push_back(pick.place + ": " + to_string(plan.error()));
    only_refused = false;
  }
}

// The harmless end was tried with the faults; the other one may be beyond what the fault can do.
void check_worst_level(const Scenario& scenario, const Cluster& cluster,
                       std::vector<std::string>& lines, bool& only_refused) {
  const Threshold& threshold = *scenario.threshold;
  const Scenario worst =
      scenario_at(scenario, threshold.more_is_worse ? threshold.to : threshold.from);
  const FaultStep& step = worst.faults[static_cast<std::size_t>(threshold.fault) - 1];
  const auto targets = resolve_targets(step.on, cluster);
  if (!targets || targets->empty()) return;
  const auto plan = plan_fault({*cluster.find_node(targets->front()), "unknown", &cluster}, step);
  if (plan || plan.error().code == Errc::refused) return;
  lines.push_back((threshold.place.empty() ? scenario.source.string() : threshold.place) + ": " +
                  to_string(plan.error()));
  only_refused = false;
}

}  // namespace

Status check_fault_plans(const Scenario& scenario, const Cluster& cluster) {
  std::vector<std::string> lines;
  bool only_refused = true;
  for (FaultStep step : scenario.faults) {
    // Only the nodes know their daemons.
    if (step.for_each == ForEach::daemon) step.params["unit"].text = "any.service";
    ERNSTFALL_TRY(const Selector selector, parse_selector(step.on, cluster));
    std::vector<Error> wrong;
    for (const std::string& target : selector.candidates) {
      // A plan only carries the boot id along.
      auto plan = plan_fault({*cluster.find_node(target), "unknown", &cluster}, step);
      if (!plan) wrong.push_back(std::move(plan.error()));
    }
    // The node is known only at run time, and the fault may be valid for it.
    if (selector.asks_nodes() && wrong.size() < selector.candidates.size()) continue;
    for (const Error& error : wrong) {
      const std::string place = error.code == Errc::refused ? step.on_place : step.place;
      add_once(lines, (place.empty() ? scenario.source.string() : place) + ": " + to_string(error));
      only_refused = only_refused && error.code == Errc::refused;
    }
  }
  if (scenario.threshold) check_worst_level(scenario, cluster, lines, only_refused);
  if (scenario.soak) check_picks(*scenario.soak, cluster, lines, only_refused);
  if (lines.empty()) return check_fault_pairs(scenario, cluster);
  return fail(only_refused ? Errc::refused : Errc::usage, "{}", join(lines, "\n"));
}

}  // namespace ernstfall
