// topology_packages: the keys of a topology that say which Debian its nodes run, and with which packages.
#pragma once

#include "harness/input/config/keys.h"
#include "lab/topology.h"

namespace ernstfall {

void package_keys(yaml::Keys& keys, Topology& lab);

}  // namespace ernstfall
