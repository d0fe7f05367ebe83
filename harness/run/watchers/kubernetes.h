// kubernetes: two witnesses of what Kubernetes does: its API server, which says what it believes of
// nodes and pods, and each node, which knows what runs there. They differ while a node is cut off.
//
// One `kubectl get --raw ...?watch` for the nodes and one for the pods on a control node, and one
// small script on every node, for the whole run. While the control plane is away the API's view is
// missing, and the history says so.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/core/parallel.h"
#include "harness/history/history.h"
#include "harness/inject/executor.h"

namespace ernstfall {

// An event of the API's watch as kinds::kKubernetesNode or kKubernetesPod; nullopt: none of those.
std::optional<std::string> take_node_change(std::string_view line, const Cluster& cluster);
std::optional<std::string> take_pod_change(std::string_view line, const Cluster& cluster);
// Of what the API tells the news. A watch that the API server has ended, as it does with each after an hour, begins
// anew with all that there are: of a node then also that nothing has changed.
class ApiNews {
 public:
  void begin() { told_.clear(); }
  // `change` is of one of the two above; what is to be kept of it.
  std::optional<std::string> take(const std::string& change);

 private:
  std::map<std::string, std::string> known_;  // by what an object is called
  std::set<std::string> told_;                // since the watch began
};
// A line of containers.sh as an event of source 0; nullopt: none of ours.
std::optional<Event> take_container_line(std::string_view line);

// `kubernetes`: the nodes where it runs.
Status watch_kubernetes(Threads& threads, const NodeSet& nodes, HistoryWriter& history,
                        const std::set<std::string>& kubernetes);

}  // namespace ernstfall
