// pod: the service's containers as they run on the Primary, confined for a start on the standby.
#pragma once

#include "harness/execution/rehearsal/node_call.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// OpenCloud fetches a file from itself by way of the ingress, which a private network does not have.
// With this variable it asks its storage directly; other services ignore it.
inline constexpr const char* kWithoutIngress = "STORAGE_USERS_EXPOSE_DATA_SERVER=true";

// Holds the pod's secrets, so it is never recorded.
struct ConfinedContainer {
  std::string image;
  std::string config;  // config.json of the OCI runtime specification
  Argv sources;        // of its bind mounts, in order
  Argv secrets;        // values that must not be quoted from its log
  std::size_t number = 0;

  // A call of a script that takes a container as its last arguments.
  Argv after(const Argv& call) const {
    return with_more(with_more(call, {std::to_string(number), image, config}), sources);
  }
};

// The one object that `inspect` of Docker or Podman has printed.
Result<Json> inspected(const Result<Argv>& said);

// The mount for a volume that an image declares, where the rest of the image is read-only.
nlohmann::json writable_image_volume();
// How many of their volumes are copied from the Primary, and so prove nothing about the standby.
std::size_t other_claims(const std::vector<ConfinedContainer>& containers);
// Pure. `mark` is the fault's. Errc::unsupported for a container that could reach DRBD.
Result<ConfinedContainer> confine_container(const std::string& config, const std::string& mark,
                                            std::size_t number);
// Also reads a container of Docker or Podman. With `sources` as prepare_container() in pod.sh takes them.
Result<std::vector<ConfinedContainer>> read_pod(const NodeCall& primary, const std::string& node,
                                                const Cluster& cluster, const std::string& mark,
                                                std::size_t first_number = 0);
// Names an image of these containers that differs between the nodes; empty if none is known to.
Text differing_image(const NodeCall& primary, const NodeCall& standby,
                     const std::vector<ConfinedContainer>& containers);

}  // namespace ernstfall
