// unit_faults: faults of a systemd service.
#include "harness/execution/faults/unit/service.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::faults {
namespace unit {
namespace {

// unit.crash-loop: a service is killed again and again, until systemd gives up or we do.
Result<FaultPlan> plan_crash_loop(const FaultRequest& fault) {
  ERNSTFALL_TRY(const std::string unit, unit_of(fault));
  const ParamValue& every = fault.param("every");
  const double seconds = every.number / 1e9;
  return plan_unit(fault, unit, {embedded::unit_crash_loop_sh}, {fmt::format("{:.3f}", seconds)},
                   fmt::format("kill {} on {} every {}", unit, fault.node.name, every.text),
                   unit + " crashes again and again");
}

// As script_on(), with the arguments of plan_unit().
Planner on_unit(const NodeProgram& program, const char* intended, const char* effect) {
  return [=](const FaultRequest& fault) -> Result<FaultPlan> {
    ERNSTFALL_TRY(const std::string unit, unit_of(fault));
    FaultPlan plan = plan_unit(fault, unit, program, {},
                               fmt::format(fmt::runtime(intended), unit, fault.node.name),
                               fmt::format(fmt::runtime(effect), unit));
    plan.ends_by_itself = fault.type.traits.has(FaultTrait::ends_by_itself);
    return plan;
  };
}

}  // namespace
}  // namespace unit

std::vector<FaultType> unit_faults() {
  using namespace unit;
  const Planner plan_stop = on_unit({embedded::unit_stop_sh, false, kOrderlyStopMax},
                                    "stop {0} on {1}", "{0} is stopped");
  return {
      // observer.node-exporter: a monitoring service stops: does anyone notice, and does the verdict
      // say so?
      {.name = "observer.node-exporter",
       .summary = "stop prometheus-node-exporter on a node",
       .params = {{"unit", Kind::text, "prometheus-node-exporter.service", false,
                   "its service on the node"}},
       .precondition = "the service is active on the node",
       .confirmed_by = "its processes are gone, and its TCP ports are closed",
       .undone_by = "it is started again; proven by systemd's state and by new processes",
       .plan = plan_stop},

      {.name = "observer.prometheus",
       .summary = "stop prometheus on a node",
       .params = {{"unit", Kind::text, "prometheus.service", false, "its service on the node"}},
       .precondition = "the service is active on the node",
       .confirmed_by = "its processes are gone, and its TCP ports are closed",
       .undone_by = "it is started again; proven by systemd's state and by new processes",
       .plan = plan_stop},

      {.name = "unit.crash-loop",
       .summary = "kill a service repeatedly, as if it crashed on every start",
       .params = {kUnit,
                  {"every", Kind::duration, "2s", false, "time between two kills",
                   between("100ms", "60s")}},
       .precondition = "the service is active, and systemd restarts it (Restart=); not SSH, D-Bus "
                       "or the journal",
       .confirmed_by = "it was killed at least twice, and came back in between",
       .undone_by = "the loop ends, the service's failed state is cleared, and it is started; "
                    "proven by its processes",
       .plan = plan_crash_loop,
       .traits = {FaultTrait::process_dies}},

      {.name = "unit.kill",
       .summary = "kill every process of a service with SIGKILL",
       .in_plain_words = "the service is killed",
       .params = {kUnit},
       .precondition = "the service is active and has processes; not SSH, D-Bus or the journal",
       .confirmed_by = "each process that was there before, by PID and start time, is gone",
       .undone_by = "systemd's Restart= may bring it back; otherwise it is started, unless "
                    "Pacemaker has stopped it there",
       .plan = on_unit({embedded::unit_kill_sh}, "kill every process of {0} on {1}",
                       "the processes of {0} are dead"),
       .traits = {FaultTrait::process_dies, FaultTrait::unit_killed, FaultTrait::ends_by_itself}},

      {.name = "unit.pause",
       .summary = "freeze a service: it keeps its connections and does not answer",
       .in_plain_words = "the service hangs",
       .params = {kUnit},
       .precondition = "cgroup v2; the service is active; not SSH, D-Bus or the journal",
       .confirmed_by = "the kernel says frozen, and the service uses no CPU for a second",
       .undone_by =
           "thawed, and started if something ended it meanwhile; proven by the kernel's state",
       .plan = on_unit({embedded::unit_pause_sh}, "freeze {0} on {1}", "{0} stands still"),
       .traits = {FaultTrait::process_hangs}},

      {.name = "unit.restart",
       .summary = "restart a service in good order",
       .params = {kUnit},
       .precondition = "the service is active and has processes; not SSH, D-Bus or the journal",
       .confirmed_by = "systemd shows it stopping, starting, or with a new invocation id",
       .undone_by = "it starts by itself; any unit that stopped with it and stayed off is started; "
                    "proven by systemd's state",
       .plan = on_unit({embedded::unit_restart_sh}, "restart {0} on {1}", "{0} is restarted"),
       .only_by_name = true,
       .traits = {FaultTrait::unit_restarted, FaultTrait::ends_by_itself, FaultTrait::passes}},

      // unit.stop: a service is stopped cleanly, as by a person, and started again.
      {.name = "unit.stop",
       .summary = "stop a service gracefully",
       .params = {kUnit},
       .precondition = "the service is active and has processes; not SSH, D-Bus or the journal",
       .confirmed_by = "its processes are gone, and its TCP ports are closed",
       .undone_by = "it is restarted, with any units that stopped with it; proven by systemd's "
                    "state and by new processes",
       .plan = plan_stop,
       .traits = {FaultTrait::process_dies}},
  };
}

}  // namespace ernstfall::faults
