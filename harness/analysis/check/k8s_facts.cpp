// k8s_facts: what k8s.sh says: lists of the API as they are. Only what a rule asks for is kept.
#include <algorithm>
#include <array>

#include "harness/analysis/check/facts.h"
#include "harness/analysis/check/traefik.h"
#include "harness/execution/path/pod_hops.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

std::string name_of(const Json& object) {
  const std::string space = json_text_at(object, {"metadata", "namespace"});
  return (space.empty() ? "" : space + "/") + json_text_at(object, {"metadata", "name"});
}

int number_at(const Json& value, JsonPath path, int otherwise) {
  const Json& found = json_at(value, path);
  return found.is_number_integer() ? found.get<int>() : otherwise;
}

// Each item of a list of the API by `read`.
template <typename T>
Result<std::vector<T>> read_list(const Answers& answers, const std::string& section,
                                 const std::function<T(const Json&)>& read) {
  ERNSTFALL_TRY(const std::string text, answers.text(section));
  const Json list = Json::parse(text, nullptr, false);
  if (!json_at(list, {"items"}).is_array())
    return fail(Errc::protocol, "the API's list of {} cannot be read", section);
  std::vector<T> all;
  for (const Json& item : json_at(list, {"items"})) all.push_back(read(item));
  return all;
}

K8sNode read_node(const Json& node, const Cluster& cluster) {
  K8sNode facts;
  facts.in_api = name_of(node);
  facts.host_name = json_text_at(node, {"metadata", "labels", "kubernetes.io/hostname"});
  facts.name = own_node_name(cluster, facts.in_api, json_at(node, {"status", "addresses"}));
  facts.ready = kubernetes_condition(node, "Ready");
  for (const char* type : {"MemoryPressure", "DiskPressure", "PIDPressure"})
    if (kubernetes_condition(node, type) == "True") facts.pressures.emplace_back(type);
  facts.cordoned = json_at(node, {"spec", "unschedulable"}) == true;
  for (const Json& taint : json_at(node, {"spec", "taints"}))
    if (json_text_at(taint, {"key"}) == "node.kubernetes.io/out-of-service")
      facts.out_of_service = true;
  const Json& labels = json_at(node, {"metadata", "labels"});
  facts.control = labels.is_object() && (labels.contains("node-role.kubernetes.io/control-plane") ||
                                         labels.contains("node-role.kubernetes.io/master"));
  facts.etcd = labels.is_object() && labels.contains("node-role.kubernetes.io/etcd");
  facts.version = json_text_at(node, {"status", "nodeInfo", "kubeletVersion"});
  return facts;
}

// By the names that Kubernetes has for a node.
class NodeNames {
 public:
  NodeNames(const Cluster& cluster, const Result<std::vector<K8sNode>>& nodes) : cluster_(cluster) {
    if (nodes) nodes_ = *nodes;
  }
  std::string own(const std::string& called, const Json& addresses = {}) const {
    for (const K8sNode& node : nodes_)
      if (node.in_api == called || node.host_name == called) return node.name;
    return own_node_name(cluster_, called, addresses);
  }

 private:
  const Cluster& cluster_;
  std::vector<K8sNode> nodes_;
};

std::vector<std::string> claims_of(const Json& pod_spec, const std::string& name_space) {
  std::vector<std::string> claims;
  for (const Json& volume : json_at(pod_spec, {"volumes"}))
    if (const std::string claim = json_text_at(volume, {"persistentVolumeClaim", "claimName"});
        !claim.empty())
      claims.push_back(name_space + "/" + claim);
  return claims;
}

// OpenCloud serves these pages even while its storage hangs.
void read_probes(const Json& container, K8sPod& pod) {
  constexpr std::array<std::string_view, 4> kBlind{"/health", "/healthz", "/readyz", "/status.php"};
  const bool opencloud = json_text_at(container, {"image"}).find("opencloud") != std::string::npos;
  for (const char* probe : {"readinessProbe", "livenessProbe"}) {
    const std::string path = json_text_at(container, {probe, "httpGet", "path"});
    if (opencloud && contains(kBlind, path))
      pod.blind_probes.push_back(std::string(probe) + " " + path);
  }
  if (json_at(container, {"readinessProbe"}).is_object()) pod.asked_whether_ready = true;
}

void read_state(const Json& pod, K8sPod& facts) {
  const std::string phase = json_text_at(pod, {"status", "phase"});
  facts.ended = phase == "Succeeded" || phase == "Failed";
  facts.ready = kubernetes_condition(pod, "Ready") == "True";
  facts.problem = phase == "Running" ? "not Ready" : phase;
  for (const char* list : {"initContainerStatuses", "containerStatuses"})
    for (const Json& container : json_at(pod, {"status", list})) {
      const std::string why = json_text_at(container, {"state", "waiting", "reason"});
      if (!why.empty() && why != "PodInitializing") facts.problem = why;
      if (json_text_at(container, {"lastState", "terminated", "reason"}) == "OOMKilled")
        facts.out_of_memory = true;
    }
}

K8sPod read_pod(const Json& pod, const Cluster& cluster, const NodeNames& names) {
  K8sPod facts;
  facts.name = name_of(pod);
  facts.controller = controller_of(pod);
  facts.node = names.own(json_text_at(pod, {"spec", "nodeName"}),
                         Json::array({{{"address", json_text_at(pod, {"status", "hostIP"})}}}));
  facts.serves = serves_users(cluster, pod);
  read_state(pod, facts);
  facts.gone_by = json_text_at(pod, {"metadata", "deletionTimestamp"});
  facts.killed_first = json_text_at(pod, {"status", "qosClass"}) == "BestEffort";
  facts.follows_volume = follows_volume_label(pod);
  facts.stays_s = stays_for(pod);
  for (const Json& container : json_at(pod, {"spec", "containers"})) {
    facts.images.push_back(json_text_at(container, {"image"}));
    read_probes(container, facts);
  }
  const Json& spec = json_at(pod, {"spec"});
  facts.claims = claims_of(spec, json_text_at(pod, {"metadata", "namespace"}));
  for (const Json& volume : json_at(spec, {"volumes"}))
    if (const Json& folder = json_at(volume, {"hostPath"}); folder.is_object())
      facts.folders.push_back({json_text_at(folder, {"path"}), json_text_at(folder, {"type"})});
  return facts;
}

K8sDeployment read_deployment(const Json& deployment) {
  const Json& spec = json_at(deployment, {"spec"});
  return {name_of(deployment), number_at(spec, {"replicas"}, 1),
          json_text_at(spec, {"strategy", "type"}) != "Recreate" &&
              json_at(spec, {"strategy", "rollingUpdate", "maxSurge"}) != 0,
          claims_of(json_at(spec, {"template", "spec"}),
                    json_text_at(deployment, {"metadata", "namespace"}))};
}

K8sClaim read_claim(const Json& claim) {
  K8sClaim facts{name_of(claim), json_text_at(claim, {"spec", "volumeName"}), true};
  for (const Json& mode : json_at(claim, {"spec", "accessModes"}))
    if (mode == "ReadWriteMany" || mode == "ReadOnlyMany") facts.one_node = false;
  return facts;
}

K8sVolume read_volume(const Json& volume, const NodeNames& names) {
  K8sVolume facts{name_of(volume), {}, {}};
  for (const Json& term :
       json_at(volume, {"spec", "nodeAffinity", "required", "nodeSelectorTerms"}))
    for (const Json& expression : json_at(term, {"matchExpressions"}))
      if (json_text_at(expression, {"key"}) == "kubernetes.io/hostname")
        for (const Json& name : json_at(expression, {"values"}))
          if (name.is_string()) facts.nodes.push_back(names.own(name.get<std::string>()));
  if (const Json& folder = json_at(volume, {"spec", "hostPath"}); folder.is_object())
    facts.folder = K8sFolder{json_text_at(folder, {"path"}), json_text_at(folder, {"type"})};
  if (const std::string path = json_text_at(volume, {"spec", "local", "path"}); !path.empty())
    facts.folder = K8sFolder{path, "Directory"};
  return facts;
}

K8sBudget read_budget(const Json& budget) {
  return {name_of(budget), number_at(budget, {"status", "expectedPods"}, 0),
          number_at(budget, {"status", "disruptionsAllowed"}, 0)};
}

}  // namespace

const K8sFacts* LintFacts::k8s_that_answers() const {
  for (const K8sFacts& facts : k8s)
    if (facts.ready && *facts.ready == "ok") return &facts;
  for (const K8sFacts& facts : k8s)
    if (facts.ready || facts.ready.error().code != Errc::unsupported) return &facts;
  return k8s.empty() ? nullptr : &k8s.front();
}

K8sFacts k8s_facts(const std::string& node, const Cluster& cluster, Answers answers,
                   const std::string& primary) {
  // A node without a key for the API tells of nothing.
  if (!answers.empty())
    answers.must_have({"ready", "a-minute-ago", "nodes", "pods", "deployments", "claims",
                       "persistent-volumes", "budgets"});
  const auto word = [&answers](const char* section) {
    return read_answer(answers, section,
                       [](const std::string& text) { return std::string(trim(text)); });
  };
  K8sFacts facts;
  facts.node = node;
  facts.ready = word("ready");
  facts.a_minute_ago = word("a-minute-ago");
  facts.nodes = read_list<K8sNode>(answers, "nodes",
                                   [&cluster](const Json& one) { return read_node(one, cluster); });
  const NodeNames names(cluster, facts.nodes);
  facts.pods = read_list<K8sPod>(answers, "pods",
                                 [&](const Json& one) { return read_pod(one, cluster, names); });
  facts.deployments = read_list<K8sDeployment>(answers, "deployments", read_deployment);
  facts.claims = read_list<K8sClaim>(answers, "claims", read_claim);
  facts.volumes = read_list<K8sVolume>(
      answers, "persistent-volumes", [&names](const Json& one) { return read_volume(one, names); });
  facts.budgets = read_list<K8sBudget>(answers, "budgets", read_budget);
  facts.outdated_traefik = answers.lines("traefik").and_then(outdated_for_traefik_3);
  const ApiLists api(answers);
  facts.suspensions = found_suspensions(api);
  if (cluster.serves_from_pods()) facts.path = path_through_pods(cluster, api, primary);
  if (facts.path) facts.hops = facts.path->hops;
  return facts;
}

}  // namespace ernstfall
