// bad_moment: the service's status page, a fault's targets, and the journals of the ingresses.
#include "harness/execution/run/guards/bad_moment.h"

#include <algorithm>

#include "embedded/run.h"
#include "harness/execution/run/recovery/service_care.h"
#include "harness/execution/suite/fault_reach.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/stored.h"
#include "probes/http_judgement.h"

namespace ernstfall {
namespace {

constexpr Nanos kAskAboutMomentMax = std::chrono::seconds(30);  // scaled
constexpr Nanos kFlushAfterStartMax = std::chrono::minutes(5);  // scaled
constexpr int kWaitsToSettleMax = 3;

// Errc::unreachable names `what` the script was to read.
Result<std::string> read_on(const NodeSet& nodes, const std::string& node, std::string_view script,
                            std::string_view what, const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(nodes.cluster().scaled(kAskAboutMomentMax));
  ERNSTFALL_TRY(const ExecResult said,
                exec_script(*nodes.remote(node), script, {}, deadline, stop));
  if (!said.ok())
    return fail_at(Errc::unreachable, node, "its {} cannot be listed: {}", what, said.summary());
  return std::string(trim(said.out));
}

Argv units_and_mounts(const Cluster& cluster) {
  Argv names = cluster.service ? cluster.service->units : Argv();
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd && !view.drbd->mount.empty()) names.push_back(view.drbd->mount);
  return names;
}

// The node itself is asked, so that this holds across runs and after a real outage.
Result<Nanos> time_to_settle(const NodeSet& nodes, const std::string& node,
                             const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  ERNSTFALL_TRY(
      const ExecResult said,
      exec_script(*nodes.remote(node), embedded::guards_fresh_start_sh, units_and_mounts(cluster),
                  Deadline::after(cluster.scaled(kAskAboutMomentMax)), stop));
  const auto up_s = parse_number<std::int64_t>(trim(said.out));
  if (!up_s)
    return fail_at(Errc::unreachable, node, "it does not say since when it is up: {}",
                   said.summary());
  return cluster.guards.settle_before_cut - std::chrono::seconds(*up_s);
}

Result<bool> let_node_settle(const NodeSet& nodes, const std::string& node, Progress& progress,
                             const std::stop_token& stop) {
  for (int waits = 0;; ++waits) {
    ERNSTFALL_TRY(const Nanos left, time_to_settle(nodes, node, stop));
    if (left <= Nanos()) return waits > 0;
    if (waits == kWaitsToSettleMax)
      return fail_at(Errc::postponed, node,
                     "it or its service keeps starting, and does not stay up for {} "
                     "(guards.settle_before_cut)",
                     format_roughly(nodes.cluster().guards.settle_before_cut));
    progress.note(fmt::format("waiting for {}, so that {} can settle after its last start",
                              format_roughly(left), node));
    // The node counts whole seconds.
    if (!sleep_until(Deadline::after(left + std::chrono::seconds(1)), stop))
      return fail_at(Errc::cancelled, node, "stopped while it settled");
  }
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

Result<bool> let_targets_settle(const NodeSet& nodes, const PlannedStep& planned,
                                Progress& progress, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (cluster.disposable || cluster.guards.settle_before_cut == Nanos() ||
      !reach_of(planned.step).crashes)
    return false;
  bool has_waited = false;
  for (const FaultPlan& plan : planned.plans) {
    // A container's writes stay in the page cache of its host.
    if (cluster.find_node(plan.node)->is_in_docker()) continue;
    ERNSTFALL_TRY(const bool waited, let_node_settle(nodes, plan.node, progress, stop));
    has_waited = has_waited || waited;
  }
  return has_waited;
}

Status flush_targets(const NodeSet& nodes, const PlannedStep& planned,
                     const std::stop_token& stop) {
  Executor executor(nodes);
  for (const FaultPlan& plan : planned.plans)
    ERNSTFALL_CHECK(
        executor.perform(RemoteAction{"flush", plan.node, {"sync"}, kFlushAfterStartMax}, stop));
  return {};
}

}  // namespace ernstfall
