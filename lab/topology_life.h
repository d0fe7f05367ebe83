// topology_life: the keys that make a lab like a cluster in use: distance, data and neighbours.
#pragma once

#include "harness/input/config/keys.h"
#include "lab/topology.h"

namespace ernstfall {

// `drbd.others`; after the keys of the pair.
void other_resources_key(yaml::Keys& keys, Topology& lab);
// `sites`, `volume` and `neighbours`; after the nodes, DRBD, Kubernetes and the service.
void life_keys(yaml::Keys& keys, Topology& lab);

}  // namespace ernstfall
