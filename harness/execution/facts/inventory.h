// inventory: what is installed on a cluster: every package, images by digest, and the settings that
// decide how it recovers. Each run stores it, so that its result is never taken for another state's.
#pragma once

#include <map>

#include "harness/execution/facts/cluster_facts.h"

namespace ernstfall {

// Group -> name -> value: "package@prod" -> "libc6:amd64" -> "2.36-9". The other groups are
// "file@NODE", "program@NODE", "container", "image" and "kubernetes". "unread@NODE" names the
// sections that are unknown, so that they do not pass for empty ones.
using Inventory = std::map<std::string, std::map<std::string, std::string>>;

inline constexpr const char* kInventoryFile = "inventory.txt";

// Whether a section of state.sh belongs here, and not to the state that a run has to restore.
bool is_inventory_section(const std::string& section);
// Pure. `state` is a fingerprint; `lists` are those of Kubernetes, if it has answered.
Inventory inventory_of(const ClusterFacts& state, const NodeFacts* lists);
// The nodes whose package manager we do not know.
Argv nodes_without_packages(const Inventory& inventory, const Cluster& cluster);
// "programs@prod", "pods@kubernetes": a change to these would go unnoticed.
Argv unread_parts(const Inventory& inventory);

// "== GROUP", and below it a line for each name, with a tab before its value.
std::string inventory_text(const Inventory& inventory);
Inventory parse_inventory(const std::string& text);
// Group -> a short value that changes with it, from inventory_text().
std::map<std::string, std::string> inventory_digests(const std::string& text);

}  // namespace ernstfall
