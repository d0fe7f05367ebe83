// test_pod: takes from the template whatever could touch data or users, or holds only after a failover.
#include "harness/execution/rehearsal/way/test_pod.h"

#include "harness/execution/path/runbook_effects.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/objects.h"
#include "harness/input/kubernetes/selectors.h"

namespace ernstfall::way {
namespace {

constexpr const char* kRequired = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr int kLowestPriority = -2'000'000'000;

void erase_members(Json& object, std::initializer_list<const char*> names) {
  for (const char* name : names) object.erase(name);
}

std::string name_in(const Json& item) {
  return text_of(item, "name");
}

Json successor_of(const ApiLists& api, const UserPath& path, const Hop& hop, const Json& real) {
  const Json& pattern = template_of(api, hop.workload);
  const bool has_template = !all_containers(pattern).empty();
  const Json& source = has_template ? pattern : real;
  Json spec = spec_after_failover(path, hop, json_at(source, {"spec"}));
  erase_members(spec, {"nodeName", "priority", "preemptionPolicy", "ephemeralContainers"});
  // A StatefulSet adds the claims itself.
  for (const Json& volume : json_at(real, {"spec", "volumes"}))
    if (volume.contains("persistentVolumeClaim") &&
        !contains(objects_of(spec, "volumes"), name_in, name_in(volume)))
      spec["volumes"].push_back(volume);
  return {{"apiVersion", "v1"},
          {"kind", "Pod"},
          {"metadata",
           {{"generateName", lower_case(hop.name) + "-"},
            {"namespace", object_namespace(real)},
            {"ownerReferences", json_at(real, {"metadata", "ownerReferences"})},
            {"labels", json_at(source, {"metadata", "labels"})},
            {"annotations", json_at(source, {"metadata", "annotations"})}}},
          {"spec", spec}};
}

// The standby as it is, and as the failover would leave it.
struct Standby {
  Json now;
  Json then;

  bool will_match(const Json& selector) const {
    return !matches_node(selector, now) && matches_node(selector, then);
  }
};

void send_to(const Standby& standby, Json& spec) {
  const Json labels = json_at(spec, {"nodeSelector"});
  for (const auto& [key, value] : labels.items())
    if (json_at(standby.then, {"metadata", "labels", key.c_str()}) == value)
      spec["nodeSelector"].erase(key);
  for (const Json& taint : json_at(standby.now, {"spec", "taints"}))
    if (!contains(json_at(standby.then, {"spec", "taints"}), taint))
      spec["tolerations"].push_back({{"key", text_of(taint, "key")}, {"operator", "Exists"}});
  Json nodes = json_at(spec, {"affinity", "nodeAffinity", kRequired});
  if (nodes.is_null() || standby.will_match(nodes))
    nodes["nodeSelectorTerms"] = Json::array({Json::object()});
  for (Json& term : nodes["nodeSelectorTerms"])
    term["matchFields"].push_back(
        {{"key", "metadata.name"}, {"operator", "In"}, {"values", Argv{object_name(standby.now)}}});
  // Rules about other pods would count the real ones, and could keep those from the standby.
  spec["affinity"] = {{"nodeAffinity", {{kRequired, nodes}}}};
  spec.erase("topologySpreadConstraints");
}

bool is_made_for_each_pod(const Json& volume) {
  return std::ranges::any_of(Argv{"configMap", "secret", "projected", "downwardAPI", "emptyDir"},
                             [&volume](const std::string& kind) { return volume.contains(kind); });
}

// The scheduler looks at a claim that no container mounts, and the kubelet does not. A driver's
// volume would be attached all the same.
bool may_be_claimed(const Json& bound, const Standby& standby) {
  const Json& spec = json_at(bound, {"spec"});
  return (spec.contains("local") || spec.contains("hostPath")) &&
         !contains(texts_of(spec, "accessModes"), "ReadWriteOncePod") &&
         !standby.will_match(json_at(spec, {"nodeAffinity", "required"}));
}

Json held_container(Json container, const Argv& mountable, const std::string& mark) {
  erase_members(container, {"args", "lifecycle", "startupProbe", "livenessProbe", "readinessProbe",
                            "restartPolicy", "restartPolicyRules", "volumeDevices"});
  // Should the ConfigMap ever exist, there is still nothing to run.
  container["command"] = Argv{"/" + mark};
  container["env"].push_back(
      {{"name", "ERNSTFALL_NEVER_STARTS"},
       {"valueFrom", {{"configMapKeyRef", {{"name", mark}, {"key", "none"}}}}}});
  for (Json& port : container["ports"]) port.erase("hostPort");
  std::vector<Json> mounts = objects_of(container, "volumeMounts");
  std::erase_if(mounts, [&](const Json& one) { return !contains(mountable, name_in(one)); });
  container["volumeMounts"] = mounts;
  return container;
}

Json test_spec(const ApiLists& api, const Json& successor, const Standby& standby,
               const std::string& mark) {
  Json spec = json_at(successor, {"spec"});
  Argv mountable;
  for (const Json& volume : std::exchange(spec["volumes"], Json::array())) {
    if (is_made_for_each_pod(volume)) mountable.push_back(name_in(volume));
    if (is_made_for_each_pod(volume) ||
        may_be_claimed(api.bound_volume(volume, object_namespace(successor)), standby))
      spec["volumes"].push_back(volume);
  }
  // The kubelet would never get past the first init container, so they all stand beside the others.
  for (Json container : objects_of(spec, "initContainers")) {
    if (text_of(container, "restartPolicy") != "Always")
      for (const char* what : {"cpu", "memory"}) container["resources"]["requests"][what] = "0";
    spec["containers"].push_back(container);
  }
  for (Json& container : spec["containers"]) container = held_container(container, mountable, mark);
  erase_members(spec, {"initContainers", "hostname", "subdomain"});
  spec["priorityClassName"] = mark;
  spec["terminationGracePeriodSeconds"] = 1;
  send_to(standby, spec);
  return spec;
}

std::string latest_warning(const Json& pod, const Json& warnings) {
  std::string latest;
  for (const Json& event : warnings)
    if (json_at(event, {"involvedObject", "name"}) == object_name(pod) &&
        starts_with_any(text_of(event, "reason"), {"FailedCreate", "FailedMount", "Network"}))
      latest = text_of(event, "reason") + ": " + text_of(event, "message");
  return latest;
}

// Of a policy's specification or of a peer, which keeps its choice of namespaces.
Json for_test_pod(Json holder, const TestPod& pod) {
  holder["podSelector"] = {{"matchLabels", {{kNameLabel, object_name(pod.object)}}}};
  return holder;
}

bool means_real_pod(const Json& holder, const TestPod& pod) {
  return holder.contains("podSelector") && matches_labels(holder["podSelector"], pod.real);
}

void add_test_peers(Json& rule, const std::vector<TestPod>& pods) {
  for (const char* peers : {"from", "to"})
    for (const Json& peer : objects_of(rule, peers))
      for (const TestPod& pod : pods)
        if (means_real_pod(peer, pod) && !matches_labels(peer["podSelector"], pod.object))
          rule[peers].push_back(for_test_pod(peer, pod));
}

}  // namespace

std::vector<Json> running_pods(const ApiLists& api, const Hop& hop) {
  std::vector<Json> pods;
  for (const OwnedPod& one : read_pod_owners(api))
    if (is_same_workload(one.owner, hop.workload) &&
        json_at(one.pod, {"status", "phase"}) == "Running" &&
        !json_at(one.pod, {"metadata"}).contains("deletionTimestamp"))
      pods.push_back(one.pod);
  return pods;
}

std::vector<TestPod> plan_test_pods(const ApiLists& api, const UserPath& path,
                                    const std::string& standby, const std::string& mark) {
  const Json& node = api.item("nodes", "", path.in_api(standby));
  std::vector<TestPod> pods;
  for (const Hop& hop : path.hops) {
    if (hop.kind != HopKind::pod && !hop.moves_with_volume()) continue;
    const std::vector<Json> real = running_pods(api, hop);
    if (real.empty() || node.is_null()) return {};
    const Json successor = successor_of(api, path, hop, real.front());
    const std::string name = fmt::format("{}-{}", mark, pods.size());
    Json object = successor;
    Json labels = json_at(successor, {"metadata", "labels"});
    for (Json& value : labels) value = name;
    labels.update({{kMarkLabel, mark}, {kNameLabel, name}});
    // Annotations could claim the real pod's address, or have it scraped.
    object["metadata"] = {
        {"name", name}, {"namespace", object_namespace(successor)}, {"labels", labels}};
    object["spec"] =
        test_spec(api, successor, {node, node_after_failover(path, standby, node)}, mark);
    pods.insert(hop.kind == HopKind::pod ? pods.begin() : pods.end(),
                {hop, real.front(), successor, object});
  }
  return pods;
}

std::string controller_account(const Json& pod) {
  const std::map<std::string, std::string> names{{"ReplicaSet", "replicaset"},
                                                 {"StatefulSet", "statefulset"},
                                                 {"DaemonSet", "daemon-set"},
                                                 {"ReplicationController", "replication"},
                                                 {"Job", "job"}};
  for (const Json& owner : json_at(pod, {"metadata", "ownerReferences"}))
    if (const auto name = names.find(text_of(owner, "kind")); name != names.end())
      return "system:serviceaccount:kube-system:" + name->second + "-controller";
  return {};
}

bool has_late_checks(const TestPod& pod) {
  const auto late_fields = [](const Json& object) {
    const Json& spec = json_at(object, {"spec"});
    Json fields = Json::array();
    for (const Json* one : all_containers(object)) {
      const Json& container = *one;
      for (const Json& mount : json_at(container, {"volumeMounts"}))
        if (mount.contains("subPath") || mount.contains("subPathExpr")) fields.push_back(mount);
      for (const Json* part : {&spec, &container})
        if (json_at(*part, {"securityContext", "runAsNonRoot"}) == true)
          fields.push_back({json_at(*part, {"securityContext"}), json_at(container, {"image"})});
    }
    return fields;
  };
  return late_fields(pod.successor) != late_fields(pod.real);
}

// Every cluster has this namespace. One of our own could hang when it is deleted.
void move_elsewhere(TestPod& pod) {
  pod.object["metadata"]["namespace"] = "kube-public";
  Json& spec = pod.object["spec"];
  const bool needs_login = spec.contains("imagePullSecrets");
  erase_members(spec, {"volumes", "serviceAccount", "serviceAccountName", "imagePullSecrets"});
  for (Json& container : spec["containers"]) {
    erase_members(container, {"envFrom", "volumeMounts"});
    container["env"] = Json::array({container["env"].back()});
    if (needs_login) container["imagePullPolicy"] = "IfNotPresent";
  }
}

Json test_priority_class(const std::string& mark) {
  return {{"apiVersion", "scheduling.k8s.io/v1"},
          {"kind", "PriorityClass"},
          {"metadata", {{"name", mark}, {"labels", {{kMarkLabel, mark}}}}},
          {"value", kLowestPriority},
          {"preemptionPolicy", "Never"}};
}

// NetworkPolicies only add to each other, so a copy allows just what it names anew.
std::vector<Json> test_policies(const ApiLists& api, const std::vector<TestPod>& pods,
                                const std::string& mark) {
  std::vector<Json> copies;
  for (const Json& policy : api.items("network-policies")) {
    const auto add = [&](const Json& spec) {
      copies.push_back({{"apiVersion", "networking.k8s.io/v1"},
                        {"kind", "NetworkPolicy"},
                        {"metadata",
                         {{"name", fmt::format("{}-{}", mark, copies.size())},
                          {"namespace", object_namespace(policy)},
                          {"labels", {{kMarkLabel, mark}}}}},
                        {"spec", spec}});
    };
    Json spec = json_at(policy, {"spec"});
    for (const char* direction : {"ingress", "egress"})
      if (spec.contains(direction))
        for (Json& rule : spec[direction]) add_test_peers(rule, pods);
    if (spec != json_at(policy, {"spec"})) add(spec);
    for (const TestPod& pod : pods)
      if (object_namespace(policy) == object_namespace(pod.real) && means_real_pod(spec, pod))
        add(for_test_pod(spec, pod));
  }
  return copies;
}

TestPodState state_of(const Json& pod, const Json& warnings, const std::string& mark) {
  const auto stopped_by = [](const Json& state) {
    return TestPodState{false, text_of(state, "reason") + ": " + text_of(state, "message")};
  };
  const Json& status = json_at(pod, {"status"});
  if (text_of(status, "phase") == "Failed") return stopped_by(status);
  for (const Json& condition : json_at(status, {"conditions"}))
    if (text_of(condition, "type") == "PodScheduled" && text_of(condition, "status") == "False")
      return stopped_by(condition);
  const std::string awaited = "\"" + mark + "\" not found";
  bool any_is_held = false;
  bool any_is_pending = false;
  for (const Json& container : json_at(status, {"containerStatuses"})) {
    const Json& waiting = json_at(container, {"state", "waiting"});
    if (text_of(waiting, "message").ends_with(awaited))
      any_is_held = true;
    else if (waiting.contains("message"))
      return stopped_by(waiting);
    else if (!waiting.is_null())
      any_is_pending = true;
  }
  if (any_is_held && !any_is_pending && status.contains("podIP")) return {true};
  return {false, latest_warning(pod, warnings)};
}

}  // namespace ernstfall::way
