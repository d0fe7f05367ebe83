// hardening: what a server on the internet has: a firewall that denies by default, and needrestart.
#pragma once

#include "harness/input/config/keys.h"
#include "lab/topology.h"

namespace ernstfall {

void hardening_keys(yaml::Keys& keys, Topology& lab);
void node_firewall_key(yaml::Keys& keys, LabNode& node, const Topology& lab);
void add_hardening_needs(Topology& lab);  // packages and kernel modules

std::string firewall_name(LabFirewall firewall);
// For the node's first start. Empty if it gets neither a firewall nor needrestart.
Result<std::string> hardening_script(const Topology& lab, const LabNode& node);

}  // namespace ernstfall
