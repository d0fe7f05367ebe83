// node_names: which node of a cluster file another system means. DRBD calls a node as `uname -n` does, Kubernetes as
// well or by any other name; a cluster file may have it in short: "kube2" is "kube2.home.example". Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ernstfall {

// The one of `names` that `called` means: the same, or one of the two begins with the other, up to a dot.
// Empty: none, or it could be several.
std::string own_name(const std::vector<std::string>& names, std::string_view called);

// The DRBD member at the other end of a connection from `node`. DRBD 8.4 does not name its peer.
std::string drbd_peer(const std::vector<std::string>& members, std::string_view node,
                      std::string_view conn_name);

}  // namespace ernstfall
