// stock_k3s: a lab with K3s as it comes. The nodes' files are in lab/topologies/stock-k3s.
#pragma once

#include "harness/input/config/keys.h"
#include "lab/topology.h"

namespace ernstfall {

void stock_k3s_key(yaml::Keys& keys, LabK3s& k3s, const Topology& lab);
void add_stock_overlays(Topology& lab);
// Further lines for each node's /etc/k3s.env.
std::string stock_k3s_settings(const Topology& lab);

}  // namespace ernstfall
