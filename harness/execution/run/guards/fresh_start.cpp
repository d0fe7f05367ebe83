// fresh_start: asks the nodes themselves, so that it holds across runs and after a real outage.
#include "harness/execution/run/guards/fresh_start.h"

#include "embedded/run.h"
#include "harness/execution/suite/fault_reach.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace fresh_start {
namespace {

constexpr Nanos kAskMax = std::chrono::seconds(30);   // scaled
constexpr Nanos kFlushMax = std::chrono::minutes(5);  // scaled
constexpr int kWaitsMax = 3;

Argv units_and_mounts(const Cluster& cluster) {
  Argv names = cluster.service ? cluster.service->units : Argv();
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd && !view.drbd->mount.empty()) names.push_back(view.drbd->mount);
  return names;
}

Result<Nanos> time_left(const NodeSet& nodes, const std::string& node,
                        const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  ERNSTFALL_TRY(
      const ExecResult said,
      exec_script(*nodes.remote(node), embedded::guards_fresh_start_sh, units_and_mounts(cluster),
                  Deadline::after(cluster.scaled(kAskMax)), stop));
  const auto up_s = parse_number<std::int64_t>(trim(said.out));
  if (!up_s)
    return fail_at(Errc::unreachable, node, "it does not say since when it is up: {}",
                   said.summary());
  return cluster.guards.settle_before_cut - std::chrono::seconds(*up_s);
}

Result<bool> settle(const NodeSet& nodes, const std::string& node, Progress& progress,
                    const std::stop_token& stop) {
  for (int waits = 0;; ++waits) {
    ERNSTFALL_TRY(const Nanos left, time_left(nodes, node, stop));
    if (left <= Nanos()) return waits > 0;
    if (waits == kWaitsMax)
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
}  // namespace fresh_start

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
    ERNSTFALL_TRY(const bool waited, fresh_start::settle(nodes, plan.node, progress, stop));
    has_waited = has_waited || waited;
  }
  return has_waited;
}

Status flush_targets(const NodeSet& nodes, const PlannedStep& planned,
                     const std::stop_token& stop) {
  Executor executor(nodes);
  for (const FaultPlan& plan : planned.plans)
    ERNSTFALL_CHECK(
        executor.perform(RemoteAction{"flush", plan.node, {"sync"}, fresh_start::kFlushMax}, stop));
  return {};
}

}  // namespace ernstfall
