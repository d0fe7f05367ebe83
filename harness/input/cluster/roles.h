// roles: which node is Primary is a fact, and the cluster file only names the preferred one. Pure.
#pragma once

#include "harness/input/cluster/cluster.h"

namespace ernstfall {

Argv nodes_with_role(const Cluster& cluster, std::string_view role);
// The first node that has this role; empty if none has.
std::string node_with_role(const Cluster& cluster, std::string_view role);
std::string preferred_primary(const Cluster& cluster);

// The cluster with the roles that it has while `primary` is the DRBD Primary. Unchanged if either
// that node or the file's Primary is not known.
Cluster with_primary(Cluster cluster, const std::string& primary);

// The file name of the cluster's emergency page, without its ending.
std::string emergency_page_stem(const Cluster& cluster);

}  // namespace ernstfall
