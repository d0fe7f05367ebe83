// manifest: Kubernetes objects as `helm template` or `kubectl get -o yaml` prints them.
#pragma once

#include <filesystem>

#include "harness/input/kubernetes/new_pod.h"

namespace ernstfall::trial {

// A list of objects. Errc::usage unless one of them describes a pod.
Result<nlohmann::json> read_manifest(const std::filesystem::path& file);

}  // namespace ernstfall::trial
