// k8s_service: of the pods that answer users: how long they stay away when their node is lost.
#include <algorithm>

#include "harness/analysis/check/rule.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

constexpr double kStaysSeconds = 60;

// Those that answer users, by the cluster file. Without any there is nothing to judge.
std::vector<K8sPod> serving(const K8sFacts& k8s, Look& look) {
  std::vector<K8sPod> serving;
  if (k8s.pods)
    std::copy_if(k8s.pods->begin(), k8s.pods->end(), std::back_inserter(serving),
                 [](const K8sPod& pod) { return pod.serves && pod.gone_by.empty(); });
  if (!k8s.pods || !serving.empty()) look.need(k8s.pods);
  return serving;
}

std::string edit_controller(const K8sPod& pod, const std::string& what) {
  return "kubectl edit " + controller_in_namespace(pod) + "  # " + what;
}

// "cloud:latest" and "cloud" may be another version tomorrow; "cloud:7.2" and "cloud@sha256:..." are not.
bool is_moving_tag(const std::string& image) {
  if (image.find('@') != std::string::npos) return false;
  const std::string name = image.substr(image.rfind('/') + 1);
  const std::size_t colon = name.find(':');
  return colon == std::string::npos || name.substr(colon) == ":latest";
}

const LintRule kK8sServiceRules[] = {
    {.id = "k8s.no-service-pod",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_nobody,
     .why = Msg::lint_k8s_nobody_why,
     .source = "docs/reference/cluster-file.md: service.pods",
     .judge =
         [](const LintFacts& facts, Look& look) {
           const K8sFacts* k8s = facts.k8s_that_answers();
           if (k8s == nullptr || !facts.cluster.serves_from_pods()) return;
           look.at(k8s->node);
           if (look.need(k8s->pods) == nullptr) return;
           const PodSelection& selection = *facts.cluster.service->pods;
           const std::vector<K8sPod> pods = serving(*k8s, look);
           if (std::ranges::none_of(pods, &K8sPod::ready))
             look.found(
                 selection.name_space + ": " + selection.selector,
                 fmt::format("kubectl get pods -n {} -l {}", shell_quote_word(selection.name_space),
                             shell_quote_word(selection.selector)));
         }},
    {.id = "k8s.slow-failover",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_stays,
     .why = Msg::lint_k8s_stays_why,
     .source = "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/"
               "#taint-based-evictions",
     .cost = LintCost::pods_move_late,
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           for (const K8sPod& pod : serving(k8s, look))
             if (!pod.follows_volume && (!pod.stays_s || *pod.stays_s > kStaysSeconds))
               look.about(pod_subject(pod))
                   .found(pod.stays_s ? Text(Msg::lint_k8s_stays_what,
                                             {pod.name, DurationValue{*pod.stays_s * 1e3}})
                                      : Text(Msg::lint_k8s_stays_ever, {pod.name}),
                          edit_controller(pod,
                                          "tolerations: [{key: node.kubernetes.io/unreachable, "
                                          "operator: Exists, effect: NoExecute, "
                                          "tolerationSeconds: 30}]"));
         }},
    {.id = "k8s.one-node",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_pinned,
     .why = Msg::lint_k8s_pinned_why,
     .source = "https://kubernetes.io/docs/concepts/storage/volumes/#local",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const std::vector<K8sPod> pods = serving(k8s, look);
           if (pods.empty()) return;
           const auto* claims = look.need(k8s.claims);
           const auto* volumes = look.need(k8s.volumes);
           if (claims == nullptr || volumes == nullptr) return;
           for (const K8sPod& pod : pods)
             for (const K8sClaim& claim : *claims)
               for (const K8sVolume& volume : *volumes)
                 if (volume.name == claim.volume && volume.nodes.size() == 1 &&
                     contains(pod.claims, claim.name))
                   look.found({Msg::lint_k8s_pinned_what, {volume.name, volume.nodes.front()}},
                              "kubectl get -o yaml pv " + shell_quote_word(volume.name));
         }},
    {.id = "k8s.no-readiness",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_readiness,
     .why = Msg::lint_k8s_readiness_why,
     .source =
         "https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           for (const K8sPod& pod : serving(k8s, look))
             if (!pod.asked_whether_ready)
               look.about(pod_subject(pod))
                   .found(pod.name, edit_controller(pod, "readinessProbe: ..."));
         }},
    {.id = "k8s.blind-probe",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_blind,
     .why = Msg::lint_k8s_blind_why,
     .source = "docs/explanation/findings.md",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           for (const K8sPod& pod : serving(k8s, look))
             for (const std::string& probe : pod.blind_probes)
               look.about(pod_subject(pod) + " " + probe)
                   .found(pod.name + ": " + probe,
                          edit_controller(pod, "exec: a command that writes to the volume"));
         }},
    {.id = "k8s.moving-tag",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_tag,
     .why = Msg::lint_k8s_tag_why,
     .source = "https://kubernetes.io/docs/concepts/containers/images/#image-names",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           for (const K8sPod& pod : serving(k8s, look))
             for (const std::string& image : pod.images)
               if (is_moving_tag(image))
                 look.about(pod_subject(pod) + " " + image)
                     .found(pod.name + ": " + image,
                            edit_controller(pod, "image: with the version that runs"));
         }},
    {.id = "k8s.killed-first",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_qos,
     .why = Msg::lint_k8s_qos_why,
     .source = "https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           for (const K8sPod& pod : serving(k8s, look))
             if (pod.killed_first)
               look.about(pod_subject(pod))
                   .found(pod.name + ": BestEffort",
                          edit_controller(pod, "resources: {requests: {memory: 1Gi}}"));
         }},
};

}  // namespace

std::span<const LintRule> k8s_service_rules() {
  return kK8sServiceRules;
}

}  // namespace ernstfall
