// companions: the other pods or containers on the volume, such as the service's database.
// They run on the copy too, in the service's private network and under their usual names.
#pragma once

#include "harness/execution/path/path.h"
#include "harness/execution/rehearsal/pod.h"

namespace ernstfall {

struct Companion {
  std::string name;
  std::string address = {};
  Argv host_names = {};
  Argv ports = {};        // "USUAL:OWN"; they differ if a Service translates them
  bool is_needed = true;  // false: the service may do without it
  std::optional<PodSelection> pods = {};
  std::vector<ConfinedContainer> containers = {};
};

// The container of Docker or Podman that `wanted` names, itself or by its image, comes first.
Result<ServiceContainers> with_target_first(const NodeCall& primary, ServiceContainers containers,
                                            const std::string& wanted);
// Pure, and without their containers.
std::vector<Companion> companion_pods(const UserPath& path);
Result<std::vector<Companion>> read_companions(const NodeCall& primary, const UserPath& path,
                                               const Cluster& cluster, const std::string& mark);
// Returns how long they took to start.
Result<Nanos> start_companions(const NodeCall& copy, const std::vector<Companion>& companions,
                               const std::string& mount, Nanos longest);

}  // namespace ernstfall
