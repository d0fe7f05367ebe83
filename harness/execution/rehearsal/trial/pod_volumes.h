// pod_volumes: gives a pod its volumes on the standby.
#pragma once

#include "harness/execution/rehearsal/trial/pod_settings.h"
#include "harness/execution/rehearsal/trial/trial.h"

namespace ernstfall::trial {

// Returns ContainerParts::volumes. Host paths and claims keep what earlier rounds wrote; the others are new.
// Like the kubelet, it passes over those that no container mounts. `former_group` is the fsGroup
// of the pod that had the volumes last.
Result<Settings> make_volumes(const Site& site, const Pod& pod, int round,
                              std::optional<std::int64_t> former_group);
// Those of a kind that make_volumes() cannot provide, such as an image or a share.
Argv volumes_left_empty(const nlohmann::json& pod);
std::optional<std::int64_t> fs_group_of(const nlohmann::json& pod);

}  // namespace ernstfall::trial
