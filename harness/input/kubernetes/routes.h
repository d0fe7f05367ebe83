// routes: follows Kubernetes from each URL to the pods behind it, and to where they keep their data.
#pragma once

#include <string>
#include <vector>

#include "harness/input/cluster/cluster.h"
#include "harness/input/kubernetes/api_lists.h"

namespace ernstfall {

struct Route {
  std::string url;  // with its path
  PodSelection pods;
  PodStorage storage = {};
  std::string service = {};
  std::string ingress_class = {};
  bool names_host = false;  // it has `any_host` itself, and so comes before a wildcard
};

// A wildcard that fits takes `any_host`. So does a route without a host, or else it is left out.
std::vector<Route> read_routes(const ApiLists& api, const std::string& any_host = {});
// The one with the longest path that `url` lies under; nullptr: there is none.
const Route* route_to(const std::vector<Route>& routes, const std::string& url);

}  // namespace ernstfall
