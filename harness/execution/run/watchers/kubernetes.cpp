// kubernetes: records only each object's recovery-related fields, and only on change.
#include "harness/execution/run/watchers/kubernetes.h"

#include <algorithm>

#include "embedded/run.h"
#include "harness/execution/run/watchers/follow.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/history/kinds.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

using nlohmann::json;

RemoteCommand script(std::string_view text, const Argv& args = {}) {
  return {with_more({"sh", "-s"}, args), std::string(text)};
}

// When a node's Ready status last changed; shows whether anything was missed.
std::string ready_since(const json& node) {
  for (const json& condition : json_at(node, {"status", "conditions"}))
    if (json_text_at(condition, {"type"}) == "Ready")
      return json_text_at(condition, {"lastTransitionTime"});
  return {};
}

// The scheduler ends each message with a long account of preemption.
std::string brief_message(const json& holder) {
  const std::string message = text_of(holder, "message");
  return elide(on_one_line(message.substr(0, message.find(". preemption:"))), kMaxDetailBytes);
}

// Other messages may quote a command or its output, and with it a secret.
json why_pod_waits(const json& pod) {
  for (const json& condition : json_at(pod, {"status", "conditions"}))
    if (text_of(condition, "type") == "PodScheduled" && text_of(condition, "status") == "False")
      return {{"reason", text_of(condition, "reason")}, {"message", brief_message(condition)}};
  for (const char* list : {"initContainerStatuses", "containerStatuses"})
    for (const json& container : json_at(pod, {"status", list})) {
      const json& waiting = json_at(container, {"state", "waiting"});
      const std::string reason = text_of(waiting, "reason");
      if (reason.empty() || reason == "ContainerCreating" || reason == "PodInitializing") continue;
      if (reason.find("Image") != std::string::npos)
        return {{"reason", reason}, {"message", text_of(container, "image")}};
      return {{"reason", reason},
              {"message", reason == "CreateContainerConfigError" ? brief_message(waiting) : ""}};
    }
  return json::object();
}

// In the order of the cluster file: control nodes first, then any with Kubernetes.
std::string control_node(const Cluster& cluster, const std::set<std::string>& kubernetes) {
  for (const Node& node : cluster.nodes)
    if (node.has_role("control") && kubernetes.count(node.name) > 0) return node.name;
  return {};
}

}  // namespace

std::optional<std::string> take_node_change(std::string_view line, const Cluster& cluster) {
  const json change = json::parse(line, nullptr, false);
  const json& node = json_at(change, {"object"});
  if (json_text_at(node, {"kind"}) != "Node") return std::nullopt;
  json taints = json::array();
  for (const json& taint : json_at(node, {"spec", "taints"}))
    taints.push_back(json_text_at(taint, {"key"}));
  // Only the owner's labels: Kubernetes' own are many, and pods do not follow them.
  json labels = json::object();
  for (const auto& [label, value] : json_at(node, {"metadata", "labels"}).items())
    if (label.find("kubernetes.io/") == std::string::npos &&
        label.find("k8s.io/") == std::string::npos && label.find("k3s.io/") == std::string::npos)
      labels[label] = value;
  return dump_json({{"node", own_node_name(cluster, json_text_at(node, {"metadata", "name"}),
                                           json_at(node, {"status", "addresses"}))},
                    {"ready", kubernetes_condition(node, "Ready")},
                    {"cordoned", json_at(node, {"spec", "unschedulable"}) == true},
                    {"taints", taints},
                    {"since", ready_since(node)},
                    {"gone", json_text_at(change, {"type"}) == "DELETED"},
                    {"labels", labels}});
}

std::optional<std::string> take_pod_change(std::string_view line, const Cluster& cluster) {
  const json change = json::parse(line, nullptr, false);
  const json& pod = json_at(change, {"object"});
  if (json_text_at(pod, {"kind"}) != "Pod") return std::nullopt;
  const std::string space = json_text_at(pod, {"metadata", "namespace"});
  const json host = json::array({{{"address", json_text_at(pod, {"status", "hostIP"})}}});
  json fields = why_pod_waits(pod);
  fields.update({{"pod", space + "/" + json_text_at(pod, {"metadata", "name"})},
                 {"uid", json_text_at(pod, {"metadata", "uid"})},
                 {"node", own_node_name(cluster, json_text_at(pod, {"spec", "nodeName"}), host)},
                 {"phase", json_text_at(pod, {"status", "phase"})},
                 {"ready", kubernetes_condition(pod, "Ready") == "True"},
                 {"leaving", !json_text_at(pod, {"metadata", "deletionTimestamp"}).empty()},
                 {"gone", json_text_at(change, {"type"}) == "DELETED"},
                 {"service", serves_users(cluster, pod)},
                 {"owner", controller_of(pod)}});
  return dump_json(fields);
}

std::optional<std::string> take_pod_warning(std::string_view line, const Cluster& /*cluster*/) {
  const json change = json::parse(line, nullptr, false);
  const json& event = json_at(change, {"object"});
  const json& about = json_at(event, {"involvedObject"});
  const std::string reason = text_of(event, "reason");
  if (text_of(change, "type") == "DELETED" ||
      !starts_with_any(reason, {"FailedMount", "FailedAttachVolume", "FailedCreate"}))
    return std::nullopt;
  json fields{
      {"uid", text_of(about, "uid")}, {"reason", reason}, {"message", brief_message(event)}};
  if (reason == "FailedCreate")
    fields.update(
        {{"owner", controller_of({{"metadata", {{"ownerReferences", json::array({about})}}}})},
         {"namespace", text_of(about, "namespace")}});
  return dump_json(fields);
}

std::optional<std::string> ApiNews::take(const std::string& change) {
  json fields = json::parse(change);
  const std::string name = fields.value("uid", text_of(fields, "node"));
  const bool told_anew = told_.insert(name).second;
  if (std::exchange(known_[name], change) != change) return change;
  if (!told_anew || fields.contains("uid")) return std::nullopt;
  fields["again"] = true;
  return dump_json(fields);
}

std::optional<Event> take_container_line(std::string_view line) {
  const std::vector<std::string> words = split(line, ' ');
  std::int64_t node_ns = 0;
  if (!parse_number(words.back(), node_ns) || node_ns < 0) return std::nullopt;
  if (words.size() == 2 && words[0] == "=")
    return Event{0, 0, std::string(kinds::kContainersSame), dump_json({{"node_ns", node_ns}})};
  if (words.size() != 4 || (words[0] != "+" && words[0] != "-")) return std::nullopt;
  return Event{0, 0, std::string(kinds::kContainer),
               dump_json({{"is", words[0] == "+" ? "running" : "ended"},
                          {"pod_uid", words[1]},
                          {"container", words[2]},
                          {"node_ns", node_ns}})};
}

Status watch_kubernetes(Threads& threads, const NodeSet& nodes, HistoryWriter& history,
                        const std::set<std::string>& kubernetes) {
  const Cluster& cluster = nodes.cluster();
  const std::string control = control_node(cluster, kubernetes);
  const auto watch_api = [&](const std::string& objects, std::string_view kind, auto* take) {
    const auto news = std::make_shared<ApiNews>();
    Followed api{.opened = kinds::kKubernetesOpen, .closed = kinds::kKubernetesClosed};
    api.command = [news, objects](bool) {
      news->begin();
      return script(embedded::watchers_api_sh, {objects});
    };
    api.take = [&cluster, news, kind, take](const std::string& line) {
      const auto change = take(line, cluster);
      const auto kept = change ? news->take(*change) : std::nullopt;
      return kept ? std::optional(Event{0, 0, std::string(kind), *kept}) : std::nullopt;
    };
    return follow(threads, nodes, history, {0, "k8s." + objects, "k8s.api", control}, api);
  };
  if (!control.empty()) {
    ERNSTFALL_CHECK(watch_api("nodes", kinds::kKubernetesNode, take_node_change));
    ERNSTFALL_CHECK(watch_api("pods", kinds::kKubernetesPod, take_pod_change));
    if (cluster.serves_from_pods())
      ERNSTFALL_CHECK(watch_api("events", kinds::kKubernetesWarning, take_pod_warning));
  }
  const Followed containers{
      .opened = kinds::kContainersOpen,
      .closed = kinds::kContainersClosed,
      .command = [](bool) { return script(embedded::watchers_containers_sh); },
      .take = take_container_line};
  for (const std::string& node : kubernetes)
    ERNSTFALL_CHECK(follow(threads, nodes, history,
                           {0, "k8s.containers@" + node, "k8s.containers", node}, containers));
  return {};
}

}  // namespace ernstfall
