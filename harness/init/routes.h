// routes: follows Kubernetes from each URL to the pods behind it, and to where they keep their data.
#pragma once

#include <string>
#include <vector>

#include "harness/cluster/cluster.h"
#include "harness/lint/answers.h"

namespace ernstfall {

struct Route {
  std::string url;  // with the Ingress's path
  PodSelection pods;
  std::vector<std::string> folders = {};      // on a node, directly or through a claim
  std::vector<std::string> csi_volumes = {};  // LINSTOR calls its DRBD resources so
};

std::vector<Route> read_routes(const Answers& answers);
// The one with the longest path that `url` lies under; nullptr: there is none.
const Route* route_to(const std::vector<Route>& routes, const std::string& url);

}  // namespace ernstfall
