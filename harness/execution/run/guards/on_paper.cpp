// on_paper: the guards that need no node, for `validate`.
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/protection/protection.h"
#include "harness/execution/run/recovery/runbook_steps.h"
#include "harness/execution/suite/fault_reach.h"
#include "harness/execution/suite/timetable.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace on_paper {
namespace {

// Which nodes a seed draws is open, so the first candidates stand for them.
Argv targets_of(const FaultStep& step, const Cluster& cluster) {
  const Selector selector = parse_selector(step.on, cluster).value_or(Selector());
  if (selector.asks_nodes() && contains(selector.candidates, preferred_primary(cluster)))
    return {preferred_primary(cluster)};
  Argv nodes = selector.candidates;
  if (nodes.empty() || (selector.pick == Selector::Pick::all && step.for_each == ForEach::none))
    return nodes;
  nodes.resize(selector.pick == Selector::Pick::majority ? (nodes.size() / 2) + 1 : 1);
  return nodes;
}

PlannedStep planned_on_paper(const FaultStep& step, const Cluster& cluster) {
  PlannedStep planned{step, {}};
  for (const std::string& node : targets_of(step, cluster))
    if (auto plan = plan_fault({*cluster.find_node(node), "unknown", &cluster}, step))
      planned.plans.push_back(std::move(*plan));
  return planned;
}

bool hits(const PlannedStep& planned, const std::string& node) {
  return contains(planned.plans, &FaultPlan::node, node);
}

// Users are protected only by a standby that has their writes, and one that is cut off has not.
Status check_no_stale_standby(const std::vector<PlannedStep>& all, const Scenario& scenario,
                              const Cluster& cluster) {
  const std::string primary = preferred_primary(cluster);
  if (!cluster.drbd || !protects_users(cluster) ||
      std::ranges::count_if(cluster.nodes, &Node::has_copy) != 2)
    return {};
  const auto cuts_copies_apart = [&](const PlannedStep& planned) {
    const FaultType& type = *find_fault(planned.step.fault);
    const auto from = param_of(type, planned.step, "from");
    const Argv ends = with_more(pluck(planned.plans, &FaultPlan::node),
                                resolve_targets(from ? from->text : "*", cluster).value_or(Argv()));
    const auto is_between = [&ends](const Node& one) {
      return !one.has_copy() || contains(ends, one.name);
    };
    const auto is_on_copy = [&cluster](const FaultPlan& plan) {
      return cluster.find_node(plan.node)->has_copy() && plan.traits.has(FaultTrait::link_cut);
    };
    return std::ranges::any_of(planned.plans, is_on_copy) &&
           std::ranges::all_of(cluster.nodes, is_between);
  };
  const std::vector<WrittenTime> times = written_times(scenario.faults);
  for (std::size_t cut = 0; cut < all.size(); ++cut)
    for (std::size_t later = 0; later < all.size(); ++later)
      if (times[later].begin > times[cut].begin && times[later].begin < times[cut].end &&
          cuts_copies_apart(all[cut]) && hits(all[later], primary) &&
          reach_of(all[later].step).takes_copies)
        return fail(Errc::refused,
                    "protect-users: {} on {} could cost users their files, because {} keeps them "
                    "from the standby",
                    all[later].step.fault, primary, all[cut].step.fault);
  return {};
}

Status check_all(const Scenario& scenario, const Cluster& cluster) {
  PreflightResult plan;
  for (const std::string& node : cluster.guards.harness_needs)
    plan.standpoint.needed[node] = kNeededByFile;
  for (const FaultStep& step : scenario.faults) {
    plan.faults.push_back(planned_on_paper(step, cluster));
    if (step.for_each == ForEach::none)
      ERNSTFALL_CHECK(check_standpoint(plan.faults.back(), plan.standpoint));
  }
  ERNSTFALL_CHECK(check_blast_radius(plan.faults, cluster));
  ERNSTFALL_CHECK(check_no_stale_standby(plan.faults, scenario, cluster));
  if (!scenario.attended) return {};
  ERNSTFALL_CHECK(runbook_actions(scenario.attended->restore, cluster));
  return fit_failover(cluster, scenario, plan);
}

}  // namespace
}  // namespace on_paper

Status check_guards_on_paper(const Scenario& scenario, const Cluster& cluster) {
  Status allowed = on_paper::check_all(scenario, cluster);
  if (!allowed && allowed.error().where.empty())
    allowed.error().where =
        scenario.faults.empty() ? scenario.source.string() : scenario.faults.back().place;
  return allowed;
}

}  // namespace ernstfall
