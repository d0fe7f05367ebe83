// manifest: Kubernetes objects as `helm template` or `kubectl get -o yaml` prints them.
#pragma once

#include <filesystem>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/result.h"

namespace ernstfall::trial {

// A list of objects. Errc::usage unless one of them describes a pod.
Result<nlohmann::json> read_manifest(const std::filesystem::path& file);
// `running` as the manifest would make it anew.
Result<nlohmann::json> pod_in_manifest(const nlohmann::json& objects,
                                       const nlohmann::json& running);
// How many objects start pods, jobs included.
std::size_t workloads_in(const nlohmann::json& objects);

}  // namespace ernstfall::trial
