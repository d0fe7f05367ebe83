// k8s_pods: whether every pod runs, and could run elsewhere.
#include <set>

#include "harness/analysis/check/rule.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {

std::string controller_in_namespace(const K8sPod& pod) {
  return fmt::format(
      "-n {} {}", shell_quote_word(pod.name.substr(0, pod.name.find('/'))),
      shell_quote_word(pod.controller.empty() ? "pod/" + pod.name.substr(pod.name.find('/') + 1)
                                              : pod.controller));
}

std::string pod_subject(const K8sPod& pod) {
  return pod.controller.empty() ? pod.name : controller_in_namespace(pod);
}

namespace {

// "default/cloud-5d9c" -> "-n default cloud-5d9c"
std::string in_namespace(const std::string& name) {
  const std::size_t slash = name.find('/');
  return fmt::format("-n {} {}", shell_quote_word(name.substr(0, slash)),
                     shell_quote_word(name.substr(slash + 1)));
}

bool has_k8s(const K8sFacts& k8s) {
  return k8s.ready || k8s.ready.error().code != Errc::unsupported;
}

// A node on which the volume is not mounted would offer this folder all the same, and empty.
bool is_there_without_volume(const K8sFolder& folder, const std::set<std::string>& places) {
  for (const std::string& place : places) {
    if (folder.path == place || folder.path == place + "/") return true;
    if (is_at_or_below(folder.path, place))
      return folder.type.empty() || folder.type == "DirectoryOrCreate";
  }
  return false;
}

const LintRule kK8sPodRules[] = {
    {.id = "k8s.pod-ready",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_pod,
     .why = Msg::lint_k8s_pod_why,
     .source = "https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* pods = look.need(k8s.pods);
           if (pods == nullptr) return;
           for (const K8sPod& pod : *pods)
             if (!pod.ended && !pod.ready && pod.gone_by.empty())
               look.about(pod_subject(pod))
                   .found(pod.name + ": " + pod.problem,
                          "kubectl describe pod " + in_namespace(pod.name));
         }},
    {.id = "k8s.pod-stuck",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_stuck,
     .why = Msg::lint_k8s_stuck_why,
     .source = "https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/"
               "#non-graceful-node-shutdown",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* pods = look.need(k8s.pods);
           const std::string* a_minute_ago = look.need(k8s.a_minute_ago);
           if (pods == nullptr || a_minute_ago == nullptr) return;
           for (const K8sPod& pod : *pods)
             if (!pod.gone_by.empty() && pod.gone_by < *a_minute_ago)
               look.about(pod_subject(pod))
                   .found({Msg::lint_k8s_stuck_what, {pod.name, pod.node, UtcValue{pod.gone_by}}},
                          "kubectl describe pod " + in_namespace(pod.name));
         }},
    {.id = "k8s.drain-blocked",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_drain,
     .why = Msg::lint_k8s_drain_why,
     .source = "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* budgets = look.need(k8s.budgets);
           if (budgets == nullptr) return;
           for (const K8sBudget& budget : *budgets)
             if (budget.pods > 0 && budget.may_end == 0)
               look.found(budget.name, "kubectl describe pdb " + in_namespace(budget.name));
         }},
    {.id = "k8s.out-of-memory",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_oom,
     .why = Msg::lint_k8s_oom_why,
     .source = "https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* pods = look.need(k8s.pods);
           if (pods == nullptr) return;
           for (const K8sPod& pod : *pods)
             if (pod.out_of_memory)
               look.about(pod_subject(pod))
                   .found(pod.name, "kubectl describe pod " + in_namespace(pod.name));
         }},
    {.id = "k8s.rolling-update",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_rolling,
     .why = Msg::lint_k8s_rolling_why,
     .source = "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* deployments = look.need(k8s.deployments);
           const auto* claims = look.need(k8s.claims);
           if (deployments == nullptr || claims == nullptr) return;
           for (const K8sDeployment& deployment : *deployments)
             for (const K8sClaim& claim : *claims)
               if (deployment.rolling && deployment.replicas > 0 && claim.one_node &&
                   contains(deployment.claims, claim.name))
                 look.found(deployment.name + ": RollingUpdate, " + claim.name,
                            "kubectl patch deployment " + in_namespace(deployment.name) +
                                " -p '{\"spec\":{\"strategy\":{\"type\":\"Recreate\","
                                "\"rollingUpdate\":null}}}'");
         }},
    {.id = "k8s.empty-folder",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_folder,
     .why = Msg::lint_k8s_folder_why,
     .source = "https://kubernetes.io/docs/concepts/storage/volumes/#hostpath-volume-types",
     .judge =
         [](const LintFacts& facts, Look& look) {
           const K8sFacts* k8s = facts.k8s_that_answers();
           if (k8s == nullptr || !facts.cluster.drbd || !has_k8s(*k8s)) return;
           for (const HostFacts& host : facts.hosts) {
             look.at(host.node);
             if (look.need(host.mounts) != nullptr) look.need(host.on_drbd);
           }
           const std::set<std::string> places = facts.replicated_places();
           if (places.empty()) return;
           look.at(k8s->node);
           const auto judge = [&](const std::string& name, const K8sFolder& folder,
                                  const std::string& command) {
             if (is_there_without_volume(folder, places))
               look.found(name + ": " + folder.path,
                          command + "  # a folder on the volume, with type: Directory");
           };
           if (const auto* pods = look.need(k8s->pods))
             for (const K8sPod& pod : *pods)
               for (const K8sFolder& folder : pod.folders)
                 if (!pod.follows_volume)
                   judge(pod.name, folder, "kubectl edit " + controller_in_namespace(pod));
           if (const auto* volumes = look.need(k8s->volumes))
             for (const K8sVolume& volume : *volumes)
               if (volume.folder)
                 judge(volume.name, *volume.folder,
                       "kubectl get -o yaml pv " + shell_quote_word(volume.name));
         }},
};

}  // namespace

std::span<const LintRule> k8s_pod_rules() {
  return kK8sPodRules;
}

}  // namespace ernstfall
