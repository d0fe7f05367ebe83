// topology_shipped: the shipped topologies, and what Kubernetes and OpenCloud add to any topology.
#pragma once

#include <set>

#include "lab/topology.h"

namespace ernstfall {

std::filesystem::path shipped_topologies();

struct ShippedTopology {
  std::string name;
  std::string summary;  // the comment in the file's first line
};
std::vector<ShippedTopology> list_shipped_topologies();

// Both skip what the topology already lists, so that its image stays the same.
void add_kubernetes_packages(Topology& lab);
void add_opencloud_overlays(Topology& lab);

// Sizes that must stay as the file gives them.
struct FixedSizes {
  bool disk = false;
  std::set<std::string> memory_by_address;
};
// Sets OpenCloud's user and raises all other sizes to what it needs.
void make_room_for_opencloud(Topology& lab, const FixedSizes& fixed);

}  // namespace ernstfall
