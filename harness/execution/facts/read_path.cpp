// read_path: the first control node that answers is asked for the lists.
#include "embedded/facts.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/execution/path/pod_hops.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/input/kubernetes/objects.h"
#include "probes/reach_engine.h"

namespace ernstfall {
namespace {

// Both scaled.
constexpr Nanos kAskListsMax = std::chrono::seconds(90);
constexpr Nanos kAskFoldersMax = std::chrono::seconds(15);

}  // namespace

Result<UserPath> read_path(const NodeSet& nodes, const std::string& primary,
                           const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  Result<UserPath> path = path_of(cluster, primary);
  if (!cluster.service || !cluster.service->pods) return path;
  for (const std::string& control : nodes_with_api_key(cluster)) {
    const NodeFacts lists =
        ask_node(nodes, control, embedded::api_lists_sh, {cluster.service->pods->name_space},
                 Deadline::after(cluster.scaled(kAskListsMax)), stop);
    path = path_through_pods(cluster, ApiLists(lists), primary);
    if (path) break;
  }
  if (path) complete_path(*path, nodes, stop);
  return path;
}

NodeFacts read_api_lists(const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  for (const std::string& control : nodes_with_api_key(cluster))
    if (NodeFacts lists = ask_node(nodes, control, embedded::api_lists_sh, {"default"},
                                   Deadline::after(cluster.scaled(kAskListsMax)), stop);
        lists.text("nodes"))
      return lists;
  return {"", fail(Errc::unreachable, "no node could ask the API")};
}

Inventory read_inventory(const NodeSet& nodes, const ClusterFacts& state, const UserPath& path,
                         const std::stop_token& stop) {
  const bool has_api = std::ranges::any_of(
      state.nodes, [](const NodeFacts& node) { return node.text("kubernetes").has_value(); });
  if (path.lists || !has_api) return inventory_of(state, path.lists.get());
  const NodeFacts lists = read_api_lists(nodes, stop);
  return inventory_of(state, &lists);
}

void complete_path(UserPath& path, const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (cluster.service && !cluster.service->has_client() && cluster.service->resolve_address.empty())
    enter_at(path, cluster, resolve_to_literal(host_of_url(cluster.service->url)).value_or(""));
  Argv folders;
  Argv asked;
  for (const Hop& hop : path.hops)
    for (const std::string& folder : hop.required_folders) {
      add_once(folders, folder);
      for (const Argv* others : {&hop.spares, &hop.schedulable})
        for (const std::string& node : *others) add_once(asked, node);
    }
  const Deadline deadline = Deadline::after(cluster.scaled(kAskFoldersMax));
  const auto missing = in_parallel(asked, [&](const std::string& node) {
    return ask_node(nodes, node, embedded::folders_sh, folders, deadline, stop).lines("missing");
  });
  // A node that cannot be asked has nothing of the volume, except perhaps its mount point.
  Argv on_volume = folders;
  std::erase_if(on_volume, [&cluster](const std::string& folder) {
    return !cluster.drbd || !touches_volume(cluster, folder) ||
           is_at_or_below(cluster.drbd->mount, folder);
  });
  for (std::size_t i = 0; i < asked.size(); ++i) {
    note_missing_folders(path, cluster, asked[i], missing[i] ? *missing[i] : on_volume);
    if (!missing[i]) path.unread.push_back("folders@" + asked[i]);
  }
}

}  // namespace ernstfall
