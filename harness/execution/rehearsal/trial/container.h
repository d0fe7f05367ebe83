// container: a container's configuration, from the pod's specification and its image. Pure.
#pragma once

#include "harness/execution/rehearsal/pod.h"
#include "harness/execution/rehearsal/trial/image.h"
#include "harness/execution/rehearsal/trial/pod_settings.h"

namespace ernstfall::trial {

// Begins the standby's name for a volume that Kubernetes always mounts read-only.
inline constexpr const char* kReadOnlyVolume = "settings";

struct ContainerParts {
  const Pod& pod;
  const nlohmann::json& spec;
  const Image& image;
  const Settings& volumes;  // the pod's names, and those on the standby
  // Gives only what the runtime adds to every container, such as /proc and /etc/hosts.
  const ConfinedContainer& running;
};

// `mark` and `number` as for confine_container(). Errc::corrupt: Kubernetes would not start it either.
Result<ConfinedContainer> build_container(const ContainerParts& parts, const std::string& mark,
                                          std::size_t number);

}  // namespace ernstfall::trial
