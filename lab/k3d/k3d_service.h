// k3d_service: what runs in a k3d lab, and the cluster file that describes it.
#pragma once

#include "harness/input/cluster/cluster.h"

namespace ernstfall {

inline constexpr const char* kK3dVolume = "/srv/cloud";

std::string k3d_name_of(const std::string& lab);
std::vector<Node> k3d_lab_nodes(const std::string& lab);  // the server comes first
Cluster k3d_cluster(const std::string& lab, int web_port);
// Applies the lab's manifest and the user's, and waits until all of it is ready.
// `has_started`: the nodes have just started, so Traefik and CoreDNS may be anywhere.
Status start_k3d_service(const Cluster& cluster, const Argv& manifests, bool has_started,
                         const std::stop_token& stop);

}  // namespace ernstfall
