// stray_pods: refuses what would leave a pod on a node without its volume, by the path before the run.
#include "harness/execution/path/runbook_effects.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

// A node may be away this much longer than its fault is held.
constexpr double kNodeStartMs = 120'000;

bool may_move_pod(const PlannedStep& planned, const FaultPlan& plan, const UserPath& path,
                  const Hop& hop) {
  const Params& params = planned.step.params;
  if (plan.traits.has(FaultTrait::pods_deleted) && params.contains("selector")) {
    const Argv labels = split(hop.labels, ',');
    // A selector with other operators than "=" may mean any pod.
    return std::ranges::all_of(split(params.at("selector").text, ','),
                               [&labels](const std::string& term) {
                                 return contains(labels, term) ||
                                        std::ranges::count(term, '=') != 1 || contains(term, '!');
                               });
  }
  const bool is_there = contains(hop.nodes, plan.node);
  if (is_there && (plan.traits.has(FaultTrait::pods_deleted) || planned.crosses_kubelet_limit))
    return true;
  const bool loses_api = (is_there && plan.node_fate != NodeFate::stays) ||
                         (plan.traits.has_any({FaultTrait::link_cut, FaultTrait::node_isolated}) &&
                          !plan.traits.has(FaultTrait::replication_alone));
  const double away_ms =
      duration_value(planned.step.hold).ms + (loses_memory(plan.node_fate) ? kNodeStartMs : 0);
  return loses_api && hop.stays_ms && away_ms >= path.node_grace_ms + *hop.stays_ms;
}

}  // namespace

Status check_failback(const UserPath& path, const Cluster& cluster, const Runbook& runbook) {
  const auto defect = failback_defect(path, cluster, runbook);
  if (!defect) return {};
  return fail_at(Errc::refused, cluster.source.string(),
                 "guard failback: {}. Have `ernstfall init` write a new runbook, or add these "
                 "lines to `restore`:\n    {}",
                 defect->what.english(), trim(defect->lines));
}

Status check_no_empty_start(const PlannedStep& planned, const UserPath& path) {
  for (const FaultPlan& plan : planned.plans)
    for (const Hop& hop : path.hops)
      if (!hop.starts_empty.empty() && may_move_pod(planned, plan, path, hop))
        return fail(Errc::refused,
                    "guard empty-folder: {} on {} could move {} to {}, where it would start on an "
                    "empty folder instead of the volume. "
                    "Give it a hostPath of `type: Directory` that exists only on the volume, or "
                    "apply the change pod-follows-volume of `ernstfall plan`",
                    plan.fault, plan.node, hop.workload.name, join(hop.starts_empty, " or "));
  return {};
}

}  // namespace ernstfall
