// bad_moment: the service's status page, and the processes on a fault's targets.
#include "harness/execution/run/guards/bad_moment.h"

#include "embedded/run.h"
#include "harness/execution/run/recovery/service_care.h"
#include "harness/execution/suite/fault_reach.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/lang/stored.h"
#include "probes/http_judgement.h"

namespace ernstfall {

Status check_no_maintenance(const NodeSet& nodes, const std::stop_token& stop) {
  if (!says_maintenance(ask_status_page(nodes, stop)).value_or(false)) return {};
  return fail_with(Errc::postponed, Msg::rec_maintenance);
}

Status check_no_package_manager(const NodeSet& nodes, const PlannedStep& planned,
                                const std::stop_token& stop) {
  return at_once(planned.plans, [&](const FaultPlan& plan) -> Status {
    if (!reach_of(planned.step).takes_node && !loses_memory(plan.node_fate) &&
        !plan.traits.has_any({FaultTrait::disk_fails, FaultTrait::volume_full}))
      return {};
    const Deadline deadline = Deadline::after(nodes.cluster().scaled(std::chrono::seconds(30)));
    ERNSTFALL_TRY(
        const ExecResult said,
        exec_script(*nodes.remote(plan.node), embedded::guards_bad_moment_sh, {}, deadline, stop));
    if (!said.ok())
      return fail_at(Errc::unreachable, plan.node, "its processes cannot be listed: {}",
                     said.summary());
    const std::string program(trim(said.out));
    if (program.empty()) return {};
    return fail_with(Errc::postponed, Text(Msg::rec_packages, {plan.node, program}));
  });
}

}  // namespace ernstfall
