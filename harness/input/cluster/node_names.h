// node_names: maps other systems' node names to the cluster file's. DRBD uses `uname -n`,
// Kubernetes that or any name; the file may shorten "kube2.home.example" to "kube2". Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ernstfall {

// The entry of `names` matching `called`: equal, or one is a prefix of the other up to a dot.
// Empty: no match, or ambiguous.
std::string own_name(const std::vector<std::string>& names, std::string_view called);

// The DRBD member at the other end of a connection from `node`. DRBD 8.4 does not name its peer.
std::string drbd_peer(const std::vector<std::string>& members, std::string_view node,
                      std::string_view conn_name);

}  // namespace ernstfall
