// managed_runbook: where something else promotes and mounts, a person must not race it, but ask it.
#include "harness/analysis/init/draft.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

using std::chrono::minutes;

// `evict` stops the services here, and waits until another node has them.
Runbook with_reactor(const SurveyedNode& standby, const Cluster& cluster) {
  Runbook runbook;
  for (const Cluster& view : cluster.each_resource())
    for (const auto& [configuration, resource] : standby.pairs_seen("promoters")) {
      if (resource != view.drbd->resource) continue;
      runbook.steps.push_back(
          {"have drbd-reactor start " + resource,
           "{standby}",
           {"systemctl", "start", "drbd-services@" + systemd_escaped(resource) + ".target"},
           minutes(1),
           15});
      runbook.restore.push_back({"evict " + resource,
                                 "{standby}",
                                 {"drbd-reactorctl", "evict", configuration},
                                 minutes(2)});
    }
  return runbook;
}

// A node in standby gives up everything, so no resource needs to be named.
Runbook with_pacemaker(const std::string& standby) {
  const OperatorStep wait{"wait for Pacemaker", standby, {"crm_resource", "--wait"}, minutes(3)};
  return {{wait},
          {{"move everything away", standby, {"crm_standby", "--update", "on"}},
           wait,
           {"rejoin", standby, {"crm_standby", "--delete"}},
           wait}};
}

// The taint tells Kubernetes that the node is off, so its pods and their volumes may move.
Runbook with_kubelet(const std::string& control, const std::string& primary,
                     const std::string& standby) {
  const std::string taint = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";
  const auto on_pods = [](Argv words) {
    words.insert(words.end(), {"--namespace", "{namespace}", "--selector", "{pods}"});
    return words;
  };
  // Removing a taint that is gone already fails.
  const Argv untaint{
      "sh", "-c",
      R"(kubectl taint node "$0" "$1-" || ! kubectl get node "$0" -o yaml | grep -q out-of-service)",
      primary, taint};
  return {{{"declare " + primary + " off",
            control,
            {"kubectl", "taint", "node", primary, taint, "--overwrite"}}},
          {{"declare " + primary + " back", control, untaint},
           {"keep the pod off " + standby, control, {"kubectl", "cordon", standby}},
           {"move the pod", control, on_pods({"kubectl", "delete", "pod"}), minutes(3)},
           {"allow pods on " + standby, control, {"kubectl", "uncordon", standby}}}};
}

}  // namespace

std::optional<Runbook> managed_runbook(const std::vector<SurveyedNode>& nodes, const Node& standby,
                                       Draft& draft) {
  const Cluster& cluster = draft.cluster;
  const SurveyedNode& surveyed = *find_by(nodes, &SurveyedNode::node, standby.name);
  const auto managed_by = [&draft](const std::string& manager, Runbook runbook) {
    draft.notes["runbook"] = manager + " promotes and mounts, so these are its commands";
    return runbook;
  };
  if (cluster.drbd->mount.empty() && cluster.serves_from_pods())
    return managed_by("Kubernetes", with_kubelet("{control}", "{primary}", "{standby}"));
  if (Runbook runbook = with_reactor(surveyed, cluster);
      contains(surveyed.lines_seen("managers"), "drbd-reactor") && !runbook.steps.empty())
    return managed_by("drbd-reactor", std::move(runbook));
  if (contains(surveyed.lines_seen("managers"), "pacemaker"))
    return managed_by("Pacemaker", with_pacemaker("{standby}"));
  return std::nullopt;
}

}  // namespace ernstfall
