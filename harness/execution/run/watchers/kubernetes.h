// kubernetes: two views of Kubernetes: the API server's idea of nodes and pods, and what actually
// runs on each node. They differ while a node is cut off.
//
// One `kubectl get --raw ...?watch` each for nodes, pods and warnings on a control node, and one
// small script on every node, for the whole run. While the control plane is down the API's view is
// missing, and the history says so.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/history/history.h"

namespace ernstfall {

// An event of the API's watch as kinds::kKubernetesNode or kKubernetesPod; nullopt: none of those.
std::optional<std::string> take_node_change(std::string_view line, const Cluster& cluster);
std::optional<std::string> take_pod_change(std::string_view line, const Cluster& cluster);
// The same as kKubernetesWarning, for the reasons that a pod's status does not show.
std::optional<std::string> take_pod_warning(std::string_view line, const Cluster& cluster);
// Filters API events down to changes. The API server ends each watch after an hour, and the new one
// lists all objects again; nodes are then reported even if unchanged.
class ApiNews {
 public:
  void begin() { told_.clear(); }
  // `change` comes from a function above; returns what to record.
  std::optional<std::string> take(const std::string& change);

 private:
  std::map<std::string, std::string> known_;  // keyed by object name
  std::set<std::string> told_;                // since the watch began
};
// A line of containers.sh as an event of source 0; nullopt: unrecognized.
std::optional<Event> take_container_line(std::string_view line);

// `kubernetes`: the nodes where it runs.
Status watch_kubernetes(Threads& threads, const NodeSet& nodes, HistoryWriter& history,
                        const std::set<std::string>& kubernetes);

}  // namespace ernstfall
