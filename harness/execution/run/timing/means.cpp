// means: looks for a restart policy, a cluster manager, a second entry point or spare pods.
#include "harness/execution/run/timing/means.h"

#include <algorithm>

#include "harness/execution/path/forecast.h"
#include "harness/execution/run/timing/recovery_settings.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace survival_means {
namespace {

class Means {
 public:
  Means(const Cluster& cluster, const PreflightResult& plan) : cluster_(cluster), plan_(plan) {}

  // Empty if none is known.
  Text against(const FaultStep& step, const FaultPlan& fault) const {
    const FaultTraits& traits = fault.traits;
    if (traits.has(FaultTrait::pods_deleted)) return new_pod(fault);
    if (traits.has_any({FaultTrait::process_dies, FaultTrait::process_hangs}))
      return restart_policy(step, fault);
    if (traits.has_any({FaultTrait::node_dies, FaultTrait::node_isolated, FaultTrait::node_hangs,
                        FaultTrait::quorum_lost}))
      return without(fault.node);
    // A cluster manager watches neither the Primary's disk nor its link to one other node.
    if (traits.has_any({FaultTrait::disk_fails, FaultTrait::volume_full}))
      return fault.node == plan_.path.primary ? Text() : not_needed(fault.node);
    return traits.has(FaultTrait::link_cut) ? without_link(step, fault.node) : Text();
  }

 private:
  std::vector<HopLoss> hops_lost_with(const std::string& node) const {
    std::vector<HopLoss> hops = forecast_loss(plan_.path, cluster_, node).hops;
    std::erase_if(hops, [](const HopLoss& loss) { return !loss.hop.is_certain; });
    return hops;
  }

  // A cluster file may leave out where users arrive, and then any node could be that place.
  Text not_needed(const std::string& node) const {
    const UserPath& path = plan_.path;
    const bool is_known = path.find(HopKind::entry) != nullptr && path.unread.empty();
    return is_known && hops_lost_with(node).empty() ? Text(Msg::means_not_needed, {node}) : Text();
  }

  Text without(const std::string& node) const {
    const Hop* const entry = plan_.path.find(HopKind::entry);
    if (entry != nullptr && entry->is_only_on(node)) return {};
    if (node == plan_.path.primary) {
      const std::string manager = failover_wait(plan_, cluster_, {}).by;
      return manager.empty() ? Text() : Text(Msg::means_manager, {manager});
    }
    if (entry != nullptr && contains(entry->nodes, node))
      return {Msg::means_second_entry, {entry->name}};
    const std::vector<HopLoss> hops = hops_lost_with(node);
    if (hops.empty()) return not_needed(node);
    const bool has_other_pods = std::ranges::all_of(
        hops, [](const HopLoss& loss) { return loss.until == HopLoss::Until::not_ready; });
    return has_other_pods ? Text(Msg::means_other_pods, {node}) : Text();
  }

  // Users need a link only if they need both its ends.
  Text without_link(const FaultStep& step, const std::string& node) const {
    const auto from = step.params.find("from");
    if (from == step.params.end() || from->second.text == "*") return {};
    Argv ends = resolve_targets(from->second.text, cluster_).value_or(Argv());
    if (ends.size() != 1) ends.clear();
    ends.insert(ends.begin(), node);
    std::erase(ends, plan_.path.primary);
    for (const std::string& end : ends)
      if (Text means = not_needed(end); !means.empty()) return means;
    return ends.empty() ? Text() : without(ends.front());
  }

  Text new_pod(const FaultPlan& fault) const {
    const Hop* const pod = plan_.path.find(HopKind::pod);
    if (pod == nullptr || !pod->has_pods()) return {};
    // A drained node takes no new pod, and on another one the pod may lack its volume.
    const bool is_drained = !fault.traits.has(FaultTrait::process_dies);
    if (is_drained && pod->is_only_on(fault.node) && (pod->on_volume || pod->spares.empty()))
      return {};
    return {Msg::means_controller, {pod->workload.name}};
  }

  Text restart_policy(const FaultStep& step, const FaultPlan& fault) const {
    const Argv units = units_hit(step, cluster_);
    const auto is_set = [&](const std::string& unit, std::string_view key, const Argv& off) {
      const auto found = plan_.settings.find(fmt::format("unit: {} {} {}", fault.node, unit, key));
      return found != plan_.settings.end() && !contains(off, found->second);
    };
    const bool hangs = fault.traits.has(FaultTrait::process_hangs);
    const bool restarts = std::ranges::all_of(units, [&](const std::string& unit) {
      return is_set(unit, "Restart", {"no", "on-success"}) &&
             (!hangs || is_set(unit, "WatchdogUSec", {"0", "infinity"}));
    });
    if (units.empty() || !restarts) return {};
    return {hangs ? Msg::means_watchdog : Msg::means_restart, {join(units, ", ")}};
  }

  const Cluster& cluster_;
  const PreflightResult& plan_;
};

// Each fault needs means of its own, and the first one's are named.
Text means_found(const Cluster& cluster, const PreflightResult& plan) {
  const Means means(cluster, plan);
  Text first;
  for (const PlannedStep& planned : plan.faults)
    for (const FaultPlan& fault : planned.plans) {
      const Text found = means.against(planned.step, fault);
      if (found.empty()) return {};
      if (first.empty()) first = found;
    }
  return first;
}

Text survived_before(const PreflightResult& plan, const EarlierRuns& earlier) {
  Argv targets;
  for (const PlannedStep& planned : plan.faults)
    for (const FaultPlan& fault : planned.plans) targets.push_back(fault.node);
  // After a failover, the same scenario hits another node, which may lack the means.
  if (earlier.survived_on.empty() || earlier.survived_targets != targets) return {};
  return {Msg::means_survived_before, {earlier.survived_on}};
}

}  // namespace
}  // namespace survival_means

Survival survival_of(const Scenario& scenario, const Cluster& cluster, const PreflightResult& plan,
                     const EarlierRuns& earlier) {
  if (scenario.expect.survives == Survives::no || scenario.soak || scenario.is_series()) return {};
  Text means = survival_means::means_found(cluster, plan);
  if (means.empty()) means = survival_means::survived_before(plan, earlier);
  return {scenario.expect.survives == Survives::always || !means.empty(), means};
}

}  // namespace ernstfall
