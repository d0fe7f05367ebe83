// draft_volume_users: the pods and units that must stop before the volume can move.
#include "harness/analysis/init/draft.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

// The same path on a node without the volume is another folder.
bool uses_volume(const ApiLists& api, const OwnedPod& one, const Draft& draft) {
  const Node* node = draft.cluster.find_node(node_of_pod(draft.cluster, api, one.pod));
  if (node != nullptr && !node->has_role("drbd-primary")) return false;
  for (const std::string& place : draft.volume_places)
    for (const std::string& folder : one.storage.folders)
      if (place.find("/kubernetes.io") == std::string::npos &&
          (is_at_or_below(folder, place) || is_at_or_below(place, folder)))
        return true;
  return std::ranges::any_of(draft.cluster.each_resource(), [&one](const Cluster& view) {
    return view.drbd && contains(one.storage.csi_volumes, view.drbd->resource);
  });
}

std::string workload_note(const OwnedPod& one) {
  const Workload& owner = one.owner;
  if (!one.can_be_stopped)
    return fmt::format(
        "{} in {} holds the volume and cannot be scaled: add steps to the runbook that stop and "
        "start it",
        owner.name, owner.pods.name_space);
  if (owner.managed_by.empty()) return {};
  if (owner.managed_by.starts_with("applicationset/"))
    return fmt::format(
        "{} would undo a change to {}: add {} to its preservedFields.annotations, and run init "
        "again",
        owner.managed_by, owner.name, kArgoSuspends);
  return fmt::format("{} would undo a change to {}: {}", owner.managed_by, owner.name,
                     can_be_suspended(owner.managed_by)
                         ? "the runbook suspends it meanwhile"
                         : "add steps to the runbook that suspend and resume it");
}

void draft_workloads(const std::vector<SurveyedNode>& nodes, Draft& draft) {
  std::vector<Workload>& workloads = draft.cluster.workloads;
  std::vector<std::string> notes;
  for (const SurveyedNode& node : nodes)
    for (const OwnedPod& one : read_pod_owners(node)) {
      const bool serves = serves_users(draft.cluster, one.pod);
      const bool holds_volume = uses_volume(node, one, draft);
      if (!holds_volume && !(serves && one.can_be_stopped)) continue;
      add_once(notes, workload_note(one));
      const auto is_same = [&one](const Workload& known) {
        return is_same_workload(known, one.owner);
      };
      if (one.can_be_stopped && std::ranges::none_of(workloads, is_same))
        workloads.insert(serves ? workloads.begin() : workloads.end(), one.owner);
      if (const std::string on = json_text_at(one.pod, {"spec", "nodeName"});
          holds_volume && !on.empty())
        draft.primary_in_kubernetes = on;
    }
  std::erase(notes, "");
  if (!notes.empty()) draft.notes["workloads"] = join(notes, "; ");
}

void draft_other_units(const std::vector<SurveyedNode>& nodes, Draft& draft) {
  auto& service = draft.cluster.service;
  for (const SurveyedNode& node : nodes)
    for (const auto& [place, unit] : node.pairs_seen("volume-users"))
      if (contains(draft.volume_places, place) && !only_hosts(unit) &&
          !(service && contains(service->units, unit)))
        add_once(draft.other_units, unit);
  if (draft.other_units.empty() || !service || !service->has_client()) return;
  service->units = std::exchange(draft.other_units, {});
  draft.notes["service.units"] = "assumed: the volume is used by " + join(service->units, ", ");
}

}  // namespace

void draft_volume_users(const std::vector<SurveyedNode>& nodes, Draft& draft) {
  draft_workloads(nodes, draft);
  draft_other_units(nodes, draft);
  draft_containers(nodes, draft);
  auto& service = draft.cluster.service;
  const std::vector<Workload>& workloads = draft.cluster.workloads;
  if (!service) {
    draft.notes["service"] =
        "none found, so runs measure only DRBD and the nodes; give --url, or --client for a "
        "database or a share";
    return;
  }
  if (service->pods || service->containers || !service->units.empty()) return;
  if (workloads.size() == 1 && !workloads.front().is_cron_job()) {
    service->pods = workloads.front().pods;
    draft.notes["service.pods"] =
        "assumed: the only pods on the volume are " + workloads.front().pods.selector;
  } else if (!draft.notes.contains("service.units")) {
    draft.notes["service.units"] =
        "not found: name the service's `units` or `pods`, so that runs can restart it";
  }
}

}  // namespace ernstfall
