// unit.crash-loop: a service is killed again and again, until systemd gives up or we do.
#include <array>

#include "harness/core/units.h"
#include "harness/faults/unit/service.h"

namespace ernstfall::faults::unit::crash_loop {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string unit, unit_of(kFault, target, step));
  ERNSTFALL_TRY(const ParamValue every, param_of(kFault, step, "every"));
  const double seconds = every.number / 1e9;
  if (seconds < 0.1 || seconds > 60)
    return fail(Errc::usage, "unit.crash-loop: every is {}; expected 100ms to 60s", every.text);
  return plan_unit(target, unit, {embedded::unit_crash_loop_sh}, {fmt::format("{:.3f}", seconds)},
                   fmt::format("kill {} on {} every {}", unit, target.node.name, every.text),
                   unit + " crashes again and again");
}

constexpr std::array kParams{
    kUnit, ParamSpec{"every", ParamValue::Kind::duration, "2s", false, "time between two kills"}};

const FaultType kFault{
    .name = "unit.crash-loop",
    .summary = "kill a service repeatedly, as if it crashed on every start",
    .params = kParams,
    .precondition =
        "the service is active, and systemd restarts it (Restart=); not SSH, D-Bus or the journal",
    .confirmed_by = "it was killed at least twice, and came back in between",
    .undone_by =
        "the loop ends, the service's failed state is cleared, and it is started; proven by its "
        "processes",
    .plan = plan,
    .traits = {FaultTrait::process_dies},
};

}  // namespace ernstfall::faults::unit::crash_loop
