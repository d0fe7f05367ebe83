// engine_pod: presents a container of Docker or Podman as a pod, so that one trial serves both.
#pragma once

#include "harness/execution/rehearsal/trial/image.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall::trial {

// Pure; both arguments are as `inspect` prints them. What the container only inherited from its image
// is left out, so that a new image brings its own.
nlohmann::json pod_of_container(const nlohmann::json& container, const nlohmann::json& image);
Result<nlohmann::json> read_container_as_pod(const NodeCall& primary,
                                             const ServiceContainers& containers);
// Pulls it only if the standby lacks it.
Result<Image> fetch_engine_image(const NodeCall& copy, const std::string& engine,
                                 const std::string& name);

}  // namespace ernstfall::trial
