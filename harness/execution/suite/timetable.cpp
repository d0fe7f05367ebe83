// timetable: follows from each step's `at` and `hold`, and from what its fault declares.
#include "harness/execution/suite/timetable.h"

#include <algorithm>

#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace timetable {
namespace {

constexpr Nanos kLeastLeeway = std::chrono::seconds(5);  // scaled

// From the least to the most likely reason for a failover.
enum class Blow : std::uint8_t { strain, elsewhere, on_service, on_its_node };

bool hits_primary(const FaultStep& step, const Cluster& cluster) {
  const auto selector = parse_selector(step.on, cluster);
  return selector &&
         (selector->asks_nodes() || contains(selector->candidates, preferred_primary(cluster)));
}

Blow blow_of(const FaultStep& step, const Cluster& cluster) {
  const FaultType* const type = find_fault(step.fault);
  if (type == nullptr || !type->traits.has_any(kFailureTraits)) return Blow::strain;
  if (!hits_primary(step, cluster)) return Blow::elsewhere;
  const bool takes_node =
      type->node_fate != NodeFate::stays || type->traits.has(FaultTrait::quorum_lost);
  return takes_node ? Blow::on_its_node : Blow::on_service;
}

}  // namespace
}  // namespace timetable

std::size_t leading_step(const std::vector<FaultStep>& steps) {
  return static_cast<std::size_t>(std::ranges::min_element(steps, {}, &FaultStep::at) -
                                  steps.begin());
}

std::vector<WrittenTime> written_times(const std::vector<FaultStep>& steps) {
  std::vector<WrittenTime> times;
  const std::size_t leader = leading_step(steps);
  Nanos next{};
  for (const FaultStep& step : steps) {
    const Nanos begin = step.at ? *step.at - steps[leader].at.value_or(Nanos()) : next;
    times.push_back({begin, begin + step.hold, step.at || times.size() == leader});
    if (!step.at) next += (step.repeat * step.hold) + ((step.repeat - 1) * step.pause);
  }
  return times;
}

Nanos leeway_of(const FaultStep& step, const Cluster& cluster) {
  return cluster.scaled(timetable::kLeastLeeway) + (step.at.value_or(Nanos()) / 4);
}

std::size_t attended_step(const Scenario& scenario, const Cluster& cluster) {
  if (scenario.attended && scenario.attended->reacts_to > 0)
    return static_cast<std::size_t>(scenario.attended->reacts_to) - 1;
  const std::vector<WrittenTime> times = written_times(scenario.faults);
  const auto rank = [&](std::size_t i) {
    return std::pair(timetable::blow_of(scenario.faults[i], cluster), -times[i].begin);
  };
  std::size_t best = 0;
  for (std::size_t i = 1; i < times.size(); ++i)
    if (rank(i) > rank(best)) best = i;
  return best;
}

}  // namespace ernstfall
