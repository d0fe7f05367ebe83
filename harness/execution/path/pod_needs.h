// pod_needs: what a pod refers to: other Services, names to look up, ConfigMaps and Secrets.
#pragma once

#include "harness/input/kubernetes/routes.h"

namespace ernstfall {

struct NeededService {
  const Json* service = nullptr;
  bool is_certain =
      true;  // false: it is only a database beside the pod, whose address may be in a Secret
};
struct Endpoint {
  std::string host;
  std::int64_t port = 0;  // 0: not known
};
Endpoint endpoint_of(const std::string& url);  // also of "host:port"

struct PodNeeds {
  std::vector<NeededService> services;
  bool looks_up_names = false;
  std::vector<Endpoint> outside = {};  // those in its variables that are no Service
};
// From the pod's variables, arguments and ConfigMaps. Secrets are never read.
PodNeeds needs_of_pod(const ApiLists& api, const std::vector<Route>& routes, const Json& pod);

// The names of the objects that a pod uses; `kind` is "configMap" or "secret".
Argv objects_used(const Json& pod, const std::string& kind, bool with_optional);
// The Services of the webhooks without which the API creates no such pod, as references.
std::vector<Json> webhooks_for(const ApiLists& api, const Json& pod);

}  // namespace ernstfall
