// choose: chooses what each machine of a lab runs on (KVM, user-mode Linux, ...) on this host.
#pragma once

#include <map>
#include <stop_token>
#include <string>

#include "harness/foundation/core/result.h"
#include "harness/foundation/core/say.h"
#include "lab/store.h"
#include "lab/topology.h"

namespace ernstfall {

// Whether the topology's packages include a kernel. Its machines then boot that one, which allows
// custom modules such as DRBD 9.
bool brings_kernel(const Topology& topology);

struct MachineChoices {
  std::map<std::string, MachineChoice> machines;  // by node
  std::string why;  // why not a faster kind; empty if it is the fastest or was requested
};

// `auto` tries KVM, then a user-mode kernel, then emulation. Fetches the required kernels. Fails if
// a requested kind does not work here.
Result<MachineChoices> choose_machines(const Topology& topology, const Say& say,
                                       const std::stop_token& stop);

// What a lab's machines run on and why, for display.
std::string describe_machines(const LabState& state);

}  // namespace ernstfall
