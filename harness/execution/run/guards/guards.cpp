// guards: counts the nodes and copies that a set of faults takes away at the same time.
#include "harness/execution/run/guards/guards.h"

#include <algorithm>
#include <set>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/window.h"

namespace ernstfall {
namespace {

// Nodes that a step holds, and those whose copy of the data it takes.
struct Held {
  std::set<std::string> nodes;
  std::set<std::string> copies;
  bool may_lose_quorum = false;
};

void add(const PlannedStep& step, const Cluster& cluster, Held& held) {
  const FaultType* type = find_fault(step.step.fault);
  held.may_lose_quorum |= step.step.may_lose_quorum && cluster.disposable;
  for (const FaultPlan& plan : step.plans) {
    held.nodes.insert(plan.node);
    if (type != nullptr && type->takes != Takes::nothing && cluster.runs_drbd(plan.node))
      held.copies.insert(plan.node);
  }
}

std::string names(const std::set<std::string>& nodes) {
  return join(std::vector<std::string>(nodes.begin(), nodes.end()), ", ");
}

Status check_held(const Held& held, const Cluster& cluster) {
  const auto limit = static_cast<std::size_t>(cluster.max_nodes());
  if (held.nodes.size() > limit)
    return fail(
        Errc::refused,
        "max-nodes: faults on {} at the same time; cluster {} allows {} (guards: max_nodes)",
        names(held.nodes), cluster.name, limit);
  if (!cluster.drbd || held.copies.empty()) return {};
  const std::size_t members = cluster.drbd->nodes.size();
  if (held.copies.size() == members)
    return fail(Errc::refused, "all-copies: {} hold every copy of resource {}; one has to stay",
                names(held.copies), cluster.drbd->resource);
  if (!held.may_lose_quorum && members >= 3 && (members - held.copies.size()) * 2 <= members)
    return fail(Errc::refused,
                "last-quorum: without {} the rest of resource {} is no majority of {}",
                names(held.copies), cluster.drbd->resource, members);
  return {};
}

}  // namespace

Status check_blast_radius(const std::vector<PlannedStep>& planned, const Cluster& cluster) {
  Held beside;
  for (const PlannedStep& step : planned)
    if (step.step.at) add(step, cluster, beside);
  ERNSTFALL_CHECK(check_held(beside, cluster));
  for (const PlannedStep& step : planned) {
    if (step.step.at) continue;
    Held held = beside;
    add(step, cluster, held);
    ERNSTFALL_CHECK(check_held(held, cluster));
  }
  return {};
}

Status check_beside(const PlannedStep& step, const PlannedStep& held) {
  for (const FaultPlan& plan : step.plans)
    for (const FaultPlan& other : held.plans)
      if (const Claim* claim = shared_claim(plan, other))
        return fail_at(Errc::refused, plan.node, "{} holds {} now", other.fault, claim->what);
  return {};
}

Status check_window(const Cluster& cluster, const std::tm& local) {
  if (cluster.guards.windows.empty()) return {};
  for (const std::string& text : cluster.guards.windows) {
    ERNSTFALL_TRY(const Window window, parse_window(text));
    if (contains(window, local)) return {};
  }
  return fail(Errc::refused, "window: it is {:02}:{:02} now, and cluster {} allows runs only {}",
              local.tm_hour, local.tm_min, cluster.name, join(cluster.guards.windows, "; "));
}

Status check_window_now(const Cluster& cluster) {
  const std::time_t now = unix_now_s();
  std::tm local{};
  return check_window(cluster, *::localtime_r(&now, &local));
}

Text stop_condition(const StopConditions& conditions, const LiveBoard& board, TimeNs now) {
  if (conditions.split_brain)
    if (const std::string line = board.tally().split_brain; !line.empty())
      return Text(Msg::rec_guard_split_brain, {line});
  if (conditions.service_down_for)
    if (const auto since = board.service_down_since();
        since && Nanos(now - *since) >= *conditions.service_down_for)
      return Text(Msg::rec_guard_down, {duration_value(Nanos(now - *since))});
  if (conditions.service_error_rate) {
    const ErrorRateCondition& rate = *conditions.service_error_rate;
    if (const auto percent = board.service_error_percent(now, rate.over);
        percent && *percent > rate.above_percent)
      return Text(Msg::rec_guard_errors,
                  {FigureValue{fmt::format("{:.1f} %", *percent)}, duration_value(rate.over)});
  }
  return {};
}

}  // namespace ernstfall
