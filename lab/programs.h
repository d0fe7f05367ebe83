// programs: what a lab takes from this machine; and what it runs that Debian does not have, which its owner names once and
// the lab keeps a copy of.
#pragma once

#include <filesystem>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "harness/core/result.h"
#include "harness/core/say.h"
#include "harness/process/tool.h"
#include "lab/topology.h"

namespace ernstfall {

// What `lab up` and its scripts start here to make the machines of a lab. The usual lab's packages are those under "lab" in
// packages.txt, which the Debian package recommends.
std::vector<Tool> tools_of_lab(const Topology& topology, bool as_root);
// An ordinary user makes the image as root of a user namespace, whose other users are ids of this machine that /etc/subuid
// and /etc/subgid (`subuid`, `subgid`) lend. An error says how to get some that are nobody's yet.
Status check_lent_ids(const std::string& user, const std::string& subuid,
                      const std::string& subgid);

struct ForeignProgram {
  std::string_view name;      // "K3s"
  std::string_view variable;  // of the environment, that names it
  std::string_view source;    // where it is had
};
inline constexpr ForeignProgram kK3s{"K3s", "ERNSTFALL_K3S",
                                     "https://github.com/k3s-io/k3s/releases"};
inline constexpr ForeignProgram kOpenCloud{"OpenCloud", "ERNSTFALL_OPENCLOUD",
                                           "https://github.com/opencloud-eu/opencloud/releases"};

// Copies it to `kept`: from `named`, else from where the variable says. Without either the copy that
// is there stays; Errc::unsupported, and where it is had, when there is none.
Status keep_program(const ForeignProgram& program, std::filesystem::path named,
                    const std::filesystem::path& kept, const std::string& lab);

class LabStore;
// A folder with the programs of Kubernetes, to be laid over the image: K3s or those of a folder, where one was named once,
// else of conda-forge.
Result<std::filesystem::path> kubernetes_programs(const LabStore& store, const Topology& topology,
                                                  const Say& say, const std::stop_token& stop);
// Whether the environment names them, or a conda client can fetch them.
bool can_get_kubernetes();
// K3s itself, and not the programs that it is made of.
bool has_k3s_program(const Topology& topology);

}  // namespace ernstfall
