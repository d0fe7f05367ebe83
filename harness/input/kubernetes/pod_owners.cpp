// pod_owners: by owner references, Argo CD's list of resources, and Flux's labels.
#include "harness/input/kubernetes/pod_owners.h"

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace pod_owners {
namespace {

struct Reference {
  std::string kind;  // in lower case; empty: there is none
  std::string name;
};

Reference owner_of(const Json& object) {
  for (const Json& owner : json_at(object, {"metadata", "ownerReferences"}))
    if (json_at(owner, {"controller"}) != false)
      return {lower_case(json_text_at(owner, {"kind"})), json_text_at(owner, {"name"})};
  return {};
}

// An ApplicationSet removes the annotation that suspends its Application, unless it preserves it.
std::string argo_manager(const ApiLists& api, const Json& application) {
  const std::string name_space = object_namespace(application);
  const Reference set = owner_of(application);
  const Json& preserved = json_at(api.item("application-sets", name_space, set.name),
                                  {"spec", "preservedFields", "annotations"});
  if (set.kind == "applicationset" && !contains(preserved, Json(kArgoSuspends)))
    return "applicationset/" + name_space + "/" + set.name;
  return "application/" + name_space + "/" + object_name(application);
}

// Without selfHeal, Argo CD only shows a difference.
std::string argo_application(const ApiLists& api, const std::string& kind, const Json& object) {
  for (const Json& application : api.items("applications"))
    for (const Json& one : json_at(application, {"status", "resources"})) {
      if (lower_case(json_text_at(one, {"kind"})) != kind ||
          json_text_at(one, {"name"}) != object_name(object) ||
          json_text_at(one, {"namespace"}) != object_namespace(object))
        continue;
      if (json_at(application, {"spec", "syncPolicy", "automated", "selfHeal"}) != true) return {};
      return argo_manager(api, application);
    }
  // It may run in another cluster.
  const bool is_tracked =
      json_at(object, {"metadata", "annotations"}).contains("argocd.argoproj.io/tracking-id");
  return is_tracked ? "argocd/unknown/application" : "";
}

std::string manager_of(const ApiLists& api, const std::string& kind, const Json& object) {
  if (const Reference owner = owner_of(object); !owner.kind.empty())
    return owner.kind + "/" + object_namespace(object) + "/" + owner.name;
  for (const auto& [group, flux_kind] :
       {std::pair{"helm", "helmrelease"}, {"kustomize", "kustomization"}}) {
    const std::string label = std::string(group) + ".toolkit.fluxcd.io/";
    const std::string name = json_text_at(object, {"metadata", "labels", (label + "name").c_str()});
    const std::string name_space =
        json_text_at(object, {"metadata", "labels", (label + "namespace").c_str()});
    if (!name.empty() && !name_space.empty())
      return fmt::format("{}/{}/{}", flux_kind, name_space, name);
  }
  return argo_application(api, kind, object);
}

Workload workload_of(const ApiLists& api, const std::string& kind, const Json& object) {
  std::string selector = label_selector(json_at(object, {"spec", "selector", "matchLabels"}));
  if (selector.empty())
    selector = label_selector(json_at(object, {"spec", "template", "metadata", "labels"}));
  return {kind + "/" + object_name(object),
          {object_namespace(object), selector},
          static_cast<int>(json_integer_at(object, {"spec", "replicas"}).value_or(1)),
          manager_of(api, kind, object)};
}

// A ReplicaSet or Job is named after its own owner, with a suffix.
Reference top_owner_of(const ApiLists& api, const Json& pod) {
  Reference owner = owner_of(pod);
  if (owner.kind.empty()) return {"pod", object_name(pod)};
  if (owner.kind != "replicaset" && owner.kind != "job") return owner;
  const Reference above{owner.kind == "job" ? "cronjob" : "deployment",
                        owner.name.substr(0, owner.name.rfind('-'))};
  return api.item(above.kind + "s", object_namespace(pod), above.name).is_null() ? owner : above;
}

}  // namespace
}  // namespace pod_owners

const Json& template_of(const ApiLists& api, const Workload& owner) {
  const Argv parts = split(owner.name, '/');
  return json_at(api.item(parts.front() + "s", owner.pods.name_space, parts.back()),
                 {"spec", "template"});
}

std::string node_called(const Cluster& cluster, const ApiLists& api, const std::string& called,
                        const Json& addresses) {
  for (const Json& node : api.items("nodes"))
    if (object_name(node) == called ||
        json_at(node, {"metadata", "labels", "kubernetes.io/hostname"}) == called)
      return own_node_name(cluster, node);
  return own_node_name(cluster, called, addresses);
}

std::string node_of_pod(const Cluster& cluster, const ApiLists& api, const Json& pod) {
  const Json address{{"address", json_text_at(pod, {"status", "hostIP"})}};
  return node_called(cluster, api, json_text_at(pod, {"spec", "nodeName"}), Json::array({address}));
}

bool is_same_workload(const Workload& a, const Workload& b) {
  return a.name == b.name && a.pods.name_space == b.pods.name_space;
}

bool is_behind_service(const Json& pod, const Json& service) {
  const std::string selector = label_selector(json_at(service, {"spec", "selector"}));
  return !selector.empty() && selects({object_namespace(service), selector}, pod);
}

std::int64_t target_port(const Json& pod, const Json& service_port) {
  if (starts_with_any(text_of(service_port, "protocol"), {"UDP", "SCTP"})) return 0;
  const char* key = service_port.contains("targetPort") ? "targetPort" : "port";
  for (const Json* container : all_containers(pod))
    for (const Json& port : json_at(*container, {"ports"}))
      if (json_at(port, {"name"}) == json_at(service_port, {key}))
        return json_integer_at(port, {"containerPort"}).value_or(0);
  return json_integer_at(service_port, {key}).value_or(0);
}

std::vector<std::int64_t> served_ports(const ApiLists& api, const Json& pod) {
  std::vector<std::int64_t> ports;
  for (const Json& service : api.items("services"))
    for (const Json& port : json_at(service, {"spec", "ports"}))
      if (is_behind_service(pod, service)) add_once(ports, target_port(pod, port));
  if (ports.empty())
    for (const Json* container : all_containers(pod))
      for (const Json& port : json_at(*container, {"ports"}))
        add_once(ports, json_integer_at(port, {"containerPort"}).value_or(0));
  std::erase(ports, 0);
  return ports;
}

std::vector<OwnedPod> read_pod_owners(const ApiLists& api) {
  std::vector<OwnedPod> all;
  for (const nlohmann::json& pod : api.items("pods")) {
    const auto [kind, name] = pod_owners::top_owner_of(api, pod);
    if (has_ended(pod) || kind == "cronjob") continue;
    OwnedPod& one = all.emplace_back();
    one.pod = pod;
    one.owner = {kind + "/" + name, {object_namespace(pod), ""}};
    api.add_storage(json_at(pod, {"spec"}), object_namespace(pod), one.storage);
    if (kind != "deployment" && kind != "statefulset") continue;
    if (const nlohmann::json owner = api.item(kind + "s", object_namespace(pod), name);
        !owner.is_null())
      one.owner = pod_owners::workload_of(api, kind, owner);
    one.can_be_stopped = !one.owner.pods.selector.empty() && one.owner.replicas > 0;
  }
  for (const nlohmann::json& job : api.items("cronjobs")) {
    if (json_at(job, {"spec", "suspend"}) == true) continue;
    OwnedPod& one = all.emplace_back();
    one.owner = pod_owners::workload_of(api, "cronjob", job);
    one.can_be_stopped = true;
    api.add_storage(json_at(job, {"spec", "jobTemplate", "spec", "template", "spec"}),
                    object_namespace(job), one.storage);
  }
  return all;
}

}  // namespace ernstfall
