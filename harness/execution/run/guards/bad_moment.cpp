// bad_moment: the service's status page, a fault's targets, and the journals of the ingresses.
#include "harness/execution/run/guards/bad_moment.h"

#include <algorithm>

#include "embedded/run.h"
#include "harness/execution/run/recovery/service_care.h"
#include "harness/execution/suite/fault_reach.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/lang/stored.h"
#include "probes/http_judgement.h"

namespace ernstfall {
namespace {

// Errc::unreachable names `what` the script was to read.
Result<std::string> read_on(const NodeSet& nodes, const std::string& node, std::string_view script,
                            std::string_view what, const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(nodes.cluster().scaled(std::chrono::seconds(30)));
  ERNSTFALL_TRY(const ExecResult said,
                exec_script(*nodes.remote(node), script, {}, deadline, stop));
  if (!said.ok())
    return fail_at(Errc::unreachable, node, "its {} cannot be listed: {}", what, said.summary());
  return std::string(trim(said.out));
}

}  // namespace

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
    ERNSTFALL_TRY(const std::string program,
                  read_on(nodes, plan.node, embedded::guards_bad_moment_sh, "processes", stop));
    if (program.empty()) return {};
    return fail_with(Errc::postponed, Text(Msg::rec_packages, {plan.node, program}));
  });
}

Status check_address_may_move(const NodeSet& nodes, const PlannedStep& planned,
                              const std::stop_token& stop) {
  const std::vector<std::string> ingresses = nodes.cluster().ingress_nodes();
  const FaultReach reach = reach_of(planned.step);
  const bool may_need_move = std::ranges::any_of(planned.plans, [&](const FaultPlan& plan) {
    return contains(ingresses, plan.node) &&
           (reach.takes_node || reach.cuts_paths || loses_memory(plan.node_fate));
  });
  if (!nodes.cluster().has_second_ingress() || !may_need_move) return {};
  return at_once(ingresses, [&](const std::string& node) -> Status {
    ERNSTFALL_TRY(const std::string asked,
                  read_on(nodes, node, embedded::guards_moved_route_sh, "logs", stop));
    if (asked.empty()) return {};
    return fail_with(Errc::postponed, Text(Msg::rec_address_moved, {node}));
  });
}

}  // namespace ernstfall
