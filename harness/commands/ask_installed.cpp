// ask_installed: reads the fingerprint, the user's path and the inventory.
#include "harness/commands/ask_installed.h"

#include "harness/execution/facts/read_facts.h"
#include "harness/execution/run/state/cluster_state.h"

namespace ernstfall {

Result<Installed> ask_installed(const NodeSet& nodes, const std::stop_token& stop) {
  ERNSTFALL_TRY(const ClusterFacts state, ask_fingerprint(nodes, stop));
  const UserPath path = read_path(nodes, state.primary(), stop).value_or(UserPath());
  Inventory inventory = read_inventory(nodes, state, path, stop);
  Environment environment = cluster_environment(state_to_json(state), inventory_text(inventory));
  add_versions(environment, versions_of(state));
  return Installed(environment, std::move(inventory));
}

}  // namespace ernstfall
