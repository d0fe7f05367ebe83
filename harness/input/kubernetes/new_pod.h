// new_pod: what a running pod becomes with another image, or by a manifest. Pure.
#pragma once

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/result.h"
#include "harness/input/cluster/new_version.h"

namespace ernstfall {

// How many of a manifest's objects start pods, jobs included.
std::size_t workloads_in(const Json& objects);
// The object that would replace this pod; null if there is none.
const Json& workload_in(const Json& objects, const Json& running);
// `running` as the manifest would make it anew.
Result<Json> pod_in_manifest(const Json& objects, const Json& running);

// The index of the container that is upgraded.
Result<std::size_t> upgraded_container(const Json& pod, const NewVersion& version);
// Init containers often have the service's own image, and are upgraded with it.
void replace_image(Json& pod, std::size_t container, const std::string& image);
// "Always", "IfNotPresent" or "Never", also where a manifest leaves that to the API.
std::string pull_policy_of(const Json& container);
std::string repository_of(const std::string& image);

}  // namespace ernstfall
