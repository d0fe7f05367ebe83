// shortest_run: adds up what the scenario says.
#include "harness/execution/suite/shortest_run.h"

#include <algorithm>

#include "harness/execution/faults/fault.h"

namespace ernstfall {

int times_taken(const FaultStep& step) {
  if (step.sweep) return step.tries;
  return step.is_series() ? static_cast<int>(split(step.on, ',').size()) : step.repeat;
}

Nanos shortest_run(const Scenario& scenario) {
  Nanos faults = scenario.soak ? scenario.soak->lasts : Nanos{};
  for (const FaultStep& step : scenario.faults) {
    const Nanos begin = step.at.value_or(faults);
    const FaultType* type = find_fault(step.fault);
    // A level is held, even by a fault that can also end by itself.
    const bool ends_alone =
        !scenario.threshold && type != nullptr && type->traits.has(FaultTrait::ends_by_itself);
    const Nanos hold = ends_alone || step.end_when_recovered ? Nanos{} : step.hold;
    const Nanos pause = step.is_series() ? scenario.stable : step.pause;
    const int times = times_taken(step);
    faults = std::max(faults,
                      begin + (step.sweep ? step.sweep->min : hold) * times + pause * (times - 1));
  }
  const Nanos reaction = scenario.attended ? scenario.attended->reaction : Nanos{};
  return scenario.baseline + std::max(faults, reaction) + scenario.stable;
}

}  // namespace ernstfall
