// store: where labs live, and what is remembered about one.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <string_view>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/say.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/process/process.h"
#include "lab/topology.h"

namespace ernstfall {

// "ernstfall lab up --lab failover", for a message; the default lab needs no name.
std::string lab_command(std::string_view words, const std::string& lab);

// Runs a script in lab/. Returns its stdout and shows its stderr to the user.
Result<std::string> run_lab_script(const Argv& argv, const Say& say, const std::stop_token& stop);

// Identifies a process even if its pid is reused.
struct ProcessId {
  int pid = 0;
  std::uint64_t start_ticks = 0;
  bool alive() const;
};

// The kind chosen for a machine, and the folder of its kernel.
struct MachineChoice {
  MachineKind kind = MachineKind::automatic;
  std::string kernel;
  bool emulated = false;  // libvirt without KVM
};

struct LabState {
  std::map<std::string, MachineChoice> machines;  // by node
  std::string why;                                // why not a faster kind; may be empty
  std::string image;                              // folder of the image
  double boot_seconds = 0;                        // last boot of all nodes from disk
  bool has_snapshot = false;
  std::set<std::string> done;  // steps of `up`: "disks", "drbd", "life", "service"
};

// The name under which LabStore records a machine's process.
inline std::string machine_process(const std::string& node) {
  return node + ".machine";
}

inline constexpr const char* kTopologyPath = "topology.path";

// One lab's folder. Everything in it is written atomically.
class LabStore {
 public:
  // Errc::usage when there is no such lab.
  static Result<LabStore> open(const std::string& lab);
  static Result<LabStore> create(const std::string& lab, const std::string& topology_text);

  const std::string& name() const { return name_; }
  const std::filesystem::path& folder() const { return folder_; }
  std::filesystem::path file(const std::string& name) const { return folder_ / name; }
  std::filesystem::path node_file(const std::string& node, const std::string& what) const {
    return folder_ / (node + "." + what);
  }

  Result<Topology> topology() const;
  // The file that it was made from, to which overlays are relative; its own copy if that is gone.
  std::filesystem::path topology_file() const;
  // What the lab was made with: later commands may run in another environment.
  GivenPrograms given_programs() const;
  Status remember(GivenPrograms given) const;
  Result<LabState> state() const;
  Status save(const LabState& state) const;
  // Process of a machine ("NODE.machine"), of its controller ("NODE.bmc") or of the namespace
  // ("namespace"); nullopt when it is gone.
  std::optional<ProcessId> process(const std::string& what) const;
  // The process is gone, although no lab command stopped it.
  bool ended_by_itself(const std::string& what) const;
  Status remember_process(const std::string& what, int pid) const;
  void forget_process(const std::string& what) const;

 private:
  LabStore(std::string name, std::filesystem::path folder)
      : name_(std::move(name)), folder_(std::move(folder)) {}
  std::string name_;
  std::filesystem::path folder_;
};

// A lab as its folder describes it.
struct Lab {
  static Result<Lab> open(const std::string& name);
  Result<const LabNode*> node(const std::string& name) const;  // Errc::usage: it has no such node

  LabStore store;
  Topology topology;
  LabState state;
};

// Renames a file that was written under another name, so that an interruption leaves no half one.
Status keep_file(const std::filesystem::path& temporary, const std::filesystem::path& file);
// Runs a tool of this machine that needs a minute at most.
Status run_briefly(const ProcessSpec& spec, const std::stop_token& stop);

// Allows one command at a time per operation ("up", "snapshot", "power-NODE"). Released when the
// process ends.
Result<Fd> lock_lab(const std::string& lab, const std::string& what);

// Finds processes by a mark in their environment, including any that a killed `up` did not record.
inline constexpr const char* kLabMark = "ERNSTFALL_LAB_FOLDER";
std::vector<ProcessId> marked_processes(const std::filesystem::path& lab_folder);
// SIGKILL, and wait until it is gone.
Status kill_process(const ProcessId& process, Deadline deadline);

}  // namespace ernstfall
