// k8s_pods: whether every pod runs, and could run elsewhere.
#include "harness/analysis/check/rule.h"
#include "harness/input/kubernetes/objects.h"
#include "harness/input/kubernetes/pod_owners.h"

namespace ernstfall {
namespace {

// As kubectl takes an object: "-n default cloud-5d9c", or another one of its namespace.
std::string in_namespace(const Json& object, const std::string& other = {}) {
  return shell_quote({"-n", object_namespace(object), other.empty() ? object_name(object) : other});
}

std::string edit_controller(const Json& pod, const std::string& what) {
  const std::string controller = controller_of(pod);
  return fmt::format("kubectl edit {}  # {}",
                     in_namespace(pod, controller.empty() ? "pod/" + object_name(pod) : controller),
                     what);
}

// What stays the same when the pod is replaced.
std::string pod_subject(const Json& pod) {
  return controller_of(pod).empty() ? qualified_name(pod) : in_namespace(pod, controller_of(pod));
}

void report_pod(Look& look, const Json& pod, Text what) {
  look.about(pod_subject(pod)).found(std::move(what), "kubectl describe pod " + in_namespace(pod));
}

// What each container of a pod has at `path` of its status, the init containers first.
Argv container_states(const Json& pod, JsonPath path) {
  Argv states;
  for (const char* list : {"initContainerStatuses", "containerStatuses"})
    for (const Json& container : json_at(pod, {"status", list}))
      states.push_back(json_text_at(container, path));
  return states;
}

std::string why_not_ready(const Json& pod) {
  std::string problem = json_text_at(pod, {"status", "phase"});
  if (problem == "Running") problem = "not Ready";
  for (const std::string& why : container_states(pod, {"state", "waiting", "reason"}))
    if (!why.empty() && why != "PodInitializing") problem = why;
  return problem;
}

bool uses_claim(const Json& owner, const Json& pod_spec, const Json& claim) {
  return object_namespace(owner) == object_namespace(claim) &&
         std::ranges::any_of(json_at(pod_spec, {"volumes"}), [&claim](const Json& volume) {
           return json_at(volume, {"persistentVolumeClaim", "claimName"}) == object_name(claim);
         });
}

void judge_rolling_updates(const K8sFacts& api, Look& look) {
  const Json& deployments = look.items(api, "deployments");
  const Json& claims = look.items(api, "claims");
  for (const Json& deployment : deployments) {
    const Json& spec = json_at(deployment, {"spec"});
    if (json_at(spec, {"strategy", "type"}) == "Recreate" ||
        json_at(spec, {"strategy", "rollingUpdate", "maxSurge"}) == 0 ||
        json_at(spec, {"replicas"}) == 0)
      continue;
    for (const Json& claim : claims)
      if (const Json& modes = json_at(claim, {"spec", "accessModes"});
          !contains(modes, "ReadWriteMany") && !contains(modes, "ReadOnlyMany") &&
          uses_claim(deployment, json_at(spec, {"template", "spec"}), claim))
        look.found(qualified_name(deployment) + ": RollingUpdate, " + qualified_name(claim),
                   "kubectl patch deployment " + in_namespace(deployment) +
                       R"( -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}')");
  }
}

// A node on which the volume is not mounted would offer this folder all the same, and empty.
// `source` is a volume of a pod, or the spec of a PersistentVolume. Empty: it has no such folder.
std::string folder_without_volume(const Json& source, const std::set<std::string>& places) {
  const bool is_local = source.contains("local");
  const std::string path = json_text_at(source, {is_local ? "local" : "hostPath", "path"});
  const std::string type = json_text_at(source, {"hostPath", "type"});
  for (const std::string& place : places) {
    if (path == place || path == place + "/") return path;
    if (is_at_or_below(path, place))
      return !is_local && (type.empty() || type == "DirectoryOrCreate") ? path : "";
  }
  return {};
}

void judge_empty_folders(const K8sFacts& api, Look& look) {
  if (!look.facts.cluster.drbd || !api.has("ready")) return;
  for (const NodeFacts& host : look.facts.nodes)
    if (look.at(host.node).knows(host.text("mounts"))) look.knows(host.text("on-drbd"));
  const std::set<std::string> places = look.replicated_places();
  if (places.empty()) return;
  const std::string cure = "a folder on the volume, with type: Directory";
  for (const Json& pod : look.at(api.node).items(api, "pods"))
    for (const Json& volume : json_at(pod, {"spec", "volumes"}))
      if (const auto path = folder_without_volume(volume, places);
          !path.empty() && !follows_volume_label(pod))
        look.found(qualified_name(pod) + ": " + path, edit_controller(pod, cure));
  for (const Json& volume : look.items(api, "persistent-volumes"))
    if (const auto path = folder_without_volume(json_at(volume, {"spec"}), places); !path.empty())
      look.found(object_name(volume) + ": " + path,
                 "kubectl get -o yaml pv " + shell_quote_word(object_name(volume)) + "  # " + cure);
}

constexpr double kStaysSeconds = 60;
constexpr const char* kShortToleration =
    "tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, "
    "tolerationSeconds: 30}]";

// The pods that answer users, by the cluster file. Without any there is nothing to judge.
std::vector<Json> serving(const K8sFacts& api, Look& look) {
  std::vector<Json> pods;
  for (const Json& pod : api.items("pods"))
    if (serves_users(look.facts.cluster, pod) && gone_by(pod).empty()) pods.push_back(pod);
  if (!api.check_list("pods") || !pods.empty()) look.items(api, "pods");
  return pods;
}

// The only nodes that can use a PersistentVolume; none: any.
Argv pinned_to(const Json& volume) {
  Argv nodes;
  for (const Json& term :
       json_at(volume, {"spec", "nodeAffinity", "required", "nodeSelectorTerms"}))
    for (const Json& expression : json_at(term, {"matchExpressions"}))
      if (json_at(expression, {"key"}) == "kubernetes.io/hostname")
        for (const Json& name : json_at(expression, {"values"}))
          nodes.push_back(json_text_at(name, {}));
  return nodes;
}

void judge_pinned_volumes(const K8sFacts& api, Look& look) {
  const std::vector<Json> pods = serving(api, look);
  if (pods.empty()) return;
  const Json& claims = look.items(api, "claims");
  look.items(api, "persistent-volumes");
  for (const Json& pod : pods)
    for (const Json& claim : claims) {
      const std::string volume = json_text_at(claim, {"spec", "volumeName"});
      const Argv nodes = pinned_to(api.item("persistent-volumes", "", volume));
      if (nodes.size() == 1 && uses_claim(pod, json_at(pod, {"spec"}), claim))
        look.found(
            {Msg::lint_k8s_pinned_what, {volume, node_called(look.facts.cluster, api, nodes[0])}},
            "kubectl get -o yaml pv " + shell_quote_word(volume));
    }
}

// OpenCloud serves these pages even while its storage hangs.
void judge_blind_probes(const K8sFacts& api, Look& look) {
  const Argv blind{"/health", "/healthz", "/readyz", "/status.php"};
  for (const Json& pod : serving(api, look))
    for (const Json& container : json_at(pod, {"spec", "containers"}))
      for (const char* kind : {"readinessProbe", "livenessProbe"}) {
        const std::string path = json_text_at(container, {kind, "httpGet", "path"});
        const std::string probe = fmt::format("{} {}", kind, path);
        if (contains(blind, path) &&
            json_text_at(container, {"image"}).find("opencloud") != std::string::npos)
          look.about(pod_subject(pod) + " " + probe)
              .found(qualified_name(pod) + ": " + probe,
                     edit_controller(pod, "exec: a command that writes to the volume"));
      }
}

// "cloud:latest" and "cloud" may be another version tomorrow; "cloud:7.2" and "cloud@sha256:..." are not.
bool is_moving_tag(const std::string& image) {
  if (image.find('@') != std::string::npos) return false;
  const std::string name = image.substr(image.rfind('/') + 1);
  const std::size_t colon = name.find(':');
  return colon == std::string::npos || name.substr(colon) == ":latest";
}

}  // namespace

const std::vector<LintRule> kK8sPodRules{
    {.id = "k8s.pod-ready",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_pod,
     .source = "https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/",
     .judge =
         [](const K8sFacts& api, Look& look) {
           for (const Json& pod : look.items(api, "pods"))
             if (!has_ended(pod) && !is_ready(pod) && gone_by(pod).empty())
               report_pod(look, pod, qualified_name(pod) + ": " + why_not_ready(pod));
         }},
    {.id = "k8s.pod-stuck",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_stuck,
     .source = "https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/"
               "#non-graceful-node-shutdown",
     .judge =
         [](const K8sFacts& api, Look& look) {
           const Json& pods = look.items(api, "pods");
           const std::string a_minute_ago = look.each(api.word("a-minute-ago"));
           for (const Json& pod : pods)
             if (!gone_by(pod).empty() && gone_by(pod) < a_minute_ago)
               report_pod(look, pod,
                          {Msg::lint_k8s_stuck_what,
                           {qualified_name(pod), node_of_pod(look.facts.cluster, api, pod),
                            UtcValue{gone_by(pod)}}});
         }},
    {.id = "k8s.drain-blocked",
     .severity = LintSeverity::warning,
     .hinders = {.reboot = true, .kubernetes = true, .has_way_around = true},
     .title = Msg::lint_k8s_drain,
     .source = "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
     .judge =
         [](const K8sFacts& api, Look& look) {
           for (const Json& budget : look.items(api, "budgets"))
             if (json_integer_at(budget, {"status", "expectedPods"}) > 0 &&
                 json_integer_at(budget, {"status", "disruptionsAllowed"}).value_or(0) == 0)
               look.found(qualified_name(budget), "kubectl describe pdb " + in_namespace(budget));
         }},
    {.id = "k8s.out-of-memory",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_oom,
     .source = "https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/",
     .judge =
         [](const K8sFacts& api, Look& look) {
           for (const Json& pod : look.items(api, "pods"))
             if (contains(container_states(pod, {"lastState", "terminated", "reason"}),
                          "OOMKilled"))
               report_pod(look, pod, qualified_name(pod));
         }},
    {.id = "k8s.rolling-update",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_rolling,
     .source = "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy",
     .judge = judge_rolling_updates},
    {.id = "k8s.empty-folder",
     .severity = LintSeverity::warning,
     .hinders = {.reboot = true, .has_way_around = true},
     .title = Msg::lint_k8s_folder,
     .source = "https://kubernetes.io/docs/concepts/storage/volumes/#hostpath-volume-types",
     .judge = judge_empty_folders},
    {.id = "k8s.no-service-pod",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_nobody,
     .source = "docs/reference/cluster-file.md: service.pods",
     .judge =
         [](const K8sFacts& api, Look& look) {
           if (!look.facts.cluster.serves_from_pods() || !look.knows(api.check_list("pods")))
             return;
           const PodSelection& pods = *look.facts.cluster.service->pods;
           if (std::ranges::none_of(serving(api, look), is_ready))
             look.found(pods.name_space + ": " + pods.selector,
                        shell_quote({"kubectl", "get", "pods", "-n", pods.name_space, "-l",
                                     pods.selector}));
         }},
    {.id = "k8s.slow-failover",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_stays,
     .source = "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/"
               "#taint-based-evictions",
     .cost = LintCost::pods_move_late,
     .judge =
         [](const K8sFacts& api, Look& look) {
           for (const Json& pod : serving(api, look))
             if (const auto stays_s = stays_for(pod);
                 !follows_volume_label(pod) && (!stays_s || *stays_s > kStaysSeconds))
               look.about(pod_subject(pod))
                   .found(stays_s ? Text(Msg::lint_k8s_stays_what,
                                         {qualified_name(pod), DurationValue{*stays_s * 1e3}})
                                  : Text(Msg::lint_k8s_stays_ever, {qualified_name(pod)}),
                          edit_controller(pod, kShortToleration));
         }},
    {.id = "k8s.one-node",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_pinned,
     .source = "https://kubernetes.io/docs/concepts/storage/volumes/#local",
     .judge = judge_pinned_volumes},
    {.id = "k8s.no-readiness",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_readiness,
     .source =
         "https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/",
     .judge =
         [](const K8sFacts& api, Look& look) {
           const auto is_asked = [](const Json& one) {
             return json_at(one, {"readinessProbe"}).is_object();
           };
           for (const Json& pod : serving(api, look))
             if (std::ranges::none_of(json_at(pod, {"spec", "containers"}), is_asked))
               look.about(pod_subject(pod))
                   .found(qualified_name(pod), edit_controller(pod, "readinessProbe: ..."));
         }},
    {.id = "k8s.blind-probe",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_blind,
     .source = "docs/explanation/findings.md",
     .judge = judge_blind_probes},
    {.id = "k8s.moving-tag",
     .severity = LintSeverity::warning,
     .hinders = {.reboot = true},
     .title = Msg::lint_k8s_tag,
     .source = "https://kubernetes.io/docs/concepts/containers/images/#image-names",
     .judge =
         [](const K8sFacts& api, Look& look) {
           for (const Json& pod : serving(api, look))
             for (const Json& container : json_at(pod, {"spec", "containers"}))
               if (const std::string image = json_text_at(container, {"image"});
                   is_moving_tag(image))
                 look.about(pod_subject(pod) + " " + image)
                     .found(qualified_name(pod) + ": " + image,
                            edit_controller(pod, "image: with the version that runs"));
         }},
    {.id = "k8s.killed-first",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_qos,
     .source = "https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/",
     .judge =
         [](const K8sFacts& api, Look& look) {
           for (const Json& pod : serving(api, look))
             if (json_at(pod, {"status", "qosClass"}) == "BestEffort")
               look.about(pod_subject(pod))
                   .found(qualified_name(pod) + ": BestEffort",
                          edit_controller(pod, "resources: {requests: {memory: 1Gi}}"));
         }},
};

}  // namespace ernstfall
