// programs: the host tools that a lab needs, and the programs that Debian lacks. The user supplies
// those once and the lab keeps a copy.
#pragma once

#include <filesystem>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/core/result.h"
#include "harness/foundation/core/say.h"
#include "harness/foundation/process/tool.h"
#include "lab/topology.h"

namespace ernstfall {

// The tools that `lab up` and its scripts run. The default lab's packages are listed under "lab" in
// packages.txt, and the Debian package recommends them.
std::vector<Tool> tools_of_lab(const Topology& topology, bool as_root);
// An ordinary user builds the image in a user namespace, which needs subordinate ids. `subuid` and
// `subgid` are the contents of those files in /etc. An error suggests an unused range.
Status check_lent_ids(const std::string& user, const std::string& subuid,
                      const std::string& subgid);

struct ForeignProgram {
  std::string_view name;      // "K3s"
  std::string_view variable;  // environment variable with its path
  std::string_view source;    // where it is had
};
inline constexpr ForeignProgram kK3s{"K3s", "ERNSTFALL_K3S",
                                     "https://github.com/k3s-io/k3s/releases"};
inline constexpr ForeignProgram kOpenCloud{"OpenCloud", "ERNSTFALL_OPENCLOUD",
                                           "https://github.com/opencloud-eu/opencloud/releases"};
inline constexpr ForeignProgram kDrbdReactor{"drbd-reactor", "ERNSTFALL_DRBD_REACTOR",
                                             "https://github.com/LINBIT/drbd-reactor"};

// Copies the program to `kept` from `named`, else from the path in its variable. With neither, an
// existing copy is used; without one, Errc::unsupported says where to get it.
Status keep_program(const ForeignProgram& program, std::filesystem::path named,
                    const std::filesystem::path& kept, const std::string& lab);

class LabStore;
// An overlay with the Kubernetes programs: the K3s binary or folder that the user supplied, else
// those from conda-forge.
Result<std::filesystem::path> kubernetes_programs(const LabStore& store, const Topology& topology,
                                                  const Say& say, const std::stop_token& stop);
// An overlay with drbd-reactor and its drbd-utils; empty if the user has never supplied them.
Result<std::filesystem::path> drbd_reactor_overlay(const LabStore& store, const Say& say,
                                                   const std::stop_token& stop);
// Whether the environment names them, or a conda client can fetch them.
bool can_get_kubernetes();
// Whether the lab uses the K3s binary rather than separate Kubernetes programs.
bool has_k3s_program(const Topology& topology);

}  // namespace ernstfall
