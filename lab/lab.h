// lab: local machines that run real DRBD on their own kernels, in a private network namespace; or
// virtual machines on a libvirt host (lab/machines/libvirt.h).
//
//   CACHE/images/HASH/   root.img: shared by all labs with the same content
//   CACHE/kernels/HASH/  what the machines run on
//   CACHE/labs/NAME/     everything of one lab: state, disks, keys, consoles, cluster files
//
// CACHE is ${XDG_CACHE_HOME:-~/.cache}/ernstfall. Nothing else on the host is changed.
#pragma once

#include <filesystem>
#include <functional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/say.h"

namespace ernstfall {

struct LabUpOptions {
  std::string name;                // empty: the topology's
  std::filesystem::path topology;  // empty: homelab
  bool fresh = false;              // ignore the snapshot: boot from new disks
  Say say = [](std::string_view) {};
};

struct LabNodeStatus {
  std::string name;
  std::string address;
  std::string machine;  // "kvm", "uml", "tcg" or "libvirt"
  bool powered = false;
  bool ended_by_itself = false;  // its kernel crashed, or the guest shut down
  int pid = 0;                   // 0: not a local process
};
struct LabStatus {
  std::string name;
  bool exists = false;
  bool up = false;          // the namespace exists and `up` has completed
  std::string machines;     // what they run on and why, for display
  double boot_seconds = 0;  // of the last boot from disk
  bool has_snapshot = false;
  std::filesystem::path folder;
  std::vector<LabNodeStatus> nodes;
};

// Idempotent; resumes an interrupted `up`. Starts from the snapshot if there is one.
Status lab_up(const LabUpOptions& options, const std::stop_token& stop);
// Kills all of the lab's processes, even after `up` was killed. Keeps the disks and the snapshot
// unless `purge` is set.
Status lab_down(const std::string& lab, bool purge);
std::string what_lab_keeps(const std::string& lab);  // while it is down, in words
// Describes the kernels that a topology (default: homelab) uses here, and which modules fit.
Result<std::string> lab_kernel(const std::filesystem::path& topology, const Say& say,
                               const std::stop_token& stop);
Result<LabStatus> lab_status(const std::string& lab);
std::vector<std::string> list_labs();

// Saves or restores the disks and memory of all machines together. Restoring steps their clocks.
Status lab_snapshot(const std::string& name, const std::stop_token& stop, const Say& say);
Status lab_reset(const std::string& name, const std::stop_token& stop, const Say& say);

// Moves the calling process, which must have one thread only, into the lab's network.
Status enter_lab_namespace(const std::string& lab);
Result<std::filesystem::path> lab_cluster_file(const std::string& lab);
Result<std::filesystem::path> lab_folder(const std::string& lab);
// The ssh command line that reaches a node from inside the namespace.
Result<std::vector<std::string>> lab_ssh_argv(const std::string& lab, const std::string& node);

// A power cut is SIGKILL to the machine; on is a boot from its disks. Callable from any
// process, inside the namespace or not yet.
enum class LabPower { on, off, cycle };
Status lab_power(const std::string& lab, const std::string& node, LabPower what, Deadline deadline,
                 const std::stop_token& stop);
Result<bool> lab_power_status(const std::string& lab, const std::string& node);
// What the node's serial console printed since its machine was started.
Result<std::string> lab_console(const std::string& lab, const std::string& node,
                                const std::stop_token& stop);

}  // namespace ernstfall
