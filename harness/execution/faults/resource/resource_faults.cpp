// resource_faults: a node runs short of CPU, memory, I/O, files or processes.
#include "harness/execution/faults/catalog.h"
#include "harness/execution/faults/disk/mount.h"
#include "harness/execution/faults/kubelet.h"
#include "harness/execution/faults/node_script.h"
#include "harness/execution/faults/shortages.h"
#include "harness/execution/faults/unit/service.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::faults {
namespace resource {
namespace {

// resource.cpu: processes that compute keep the processors busy.
Result<FaultPlan> plan_cpu(const FaultRequest& fault) {
  const ParamValue& load = fault.param("load");
  const ParamValue& workers = fault.param("workers");
  const std::string who = workers.number == 0 ? "all CPUs" : fmt::format("{} CPUs", workers.text);
  return plan_scripts(
      fault, {embedded::resource_cpu_sh}, {fmt::format("{:.0f}", load.number), workers.text},
      fmt::format("keep {} busy for {} of the time", who, load.text), "CPUs are busy");
}

// resource.descriptors: the processes of a unit can open no more files or connections.
Result<FaultPlan> plan_descriptors(const FaultRequest& fault) {
  const ParamValue& unit = fault.param("unit");
  const ParamValue& leave = fault.param("leave");
  const std::string& name = unit.text;
  if (name.find('.') == std::string::npos || name.starts_with('-') ||
      !is_alphanumeric(name, "@:._\\-"))
    return fail(Errc::usage, "resource.descriptors: unit is \"{}\"; expected a unit's whole name",
                name);
  if (name == "ssh.service" || name == "sshd.service" || name == "init.scope")
    return fail_at(Errc::refused, fault.node.name,
                   "resource.descriptors: without {} nobody could undo it", name);
  return plan_scripts(
      fault, {embedded::resource_descriptors_sh}, {name, leave.text},
      fmt::format("let the processes of {} open only {} more files", name, leave.text),
      name + " can open no more files than intended");
}

// resource.io: processes read and write past the cache and keep a file system's device busy.
Result<FaultPlan> plan_io(const FaultRequest& fault) {
  ERNSTFALL_TRY(const std::string mount, disk::mount_of(fault));
  const ParamValue& workers = fault.param("workers");
  const ParamValue& size = fault.param("size");
  return plan_scripts(
      fault, {embedded::resource_io_sh, true},
      {mount, workers.text, fmt::format("{:.0f}", size.number)},
      fmt::format("let {} processes read and write {} without a pause", workers.text, mount),
      "the device of " + mount + " is busy");
}

Result<FaultPlan> plan_out_of_memory(const FaultRequest& fault) {
  if (fault.step.params.count("to") != 0)
    return fail(Errc::usage, "resource.memory: give \"to\" or \"until: oom\", not both");
  const std::string& node = fault.node.name;
  if (fault.step.params.count("unit") != 0) {
    ERNSTFALL_TRY(const std::string unit, unit::unit_of(fault));
    return unit::plan_unit(fault, unit, {embedded::resource_oom_unit_sh}, {},
                           "let memory run out in " + unit + " on " + node,
                           "the kernel killed in " + unit + " for want of memory");
  }
  FaultPlan plan = plan_scripts(
      fault, {embedded::resource_oom_node_sh, false, std::chrono::minutes(3)}, {},
      "let memory run out on " + node, "the kernel killed a process for want of memory");
  // A supervisor may restart the killed process.
  plan.ends_by_itself = true;
  return plan;
}

// resource.memory: a process takes memory until a level is reached, and follows it; or until the
// kernel's OOM killer kills. The victim depends on where memory runs out: in the control group of
// one service, whose limit is lowered below what it uses, or in the whole node.
Result<FaultPlan> plan_memory(const FaultRequest& fault) {
  const ParamValue& until = fault.param("until");
  if (until.text == "oom") return plan_out_of_memory(fault);
  if (fault.step.params.count("unit") != 0)
    return fail(Errc::usage, "resource.memory: unit goes with \"until: oom\" only");
  const ParamValue& to = fault.param("to");
  return plan_scripts(
      fault, {embedded::resource_memory_sh},
      with_kubelet_choice({fmt::format("{:.0f}", to.number)}, fault),
      fmt::format("take memory until {} of it are in use{}", to.text, kubelet_choice_words(fault)),
      "memory is scarce");
}

// resource.processes: the node can start only a few more processes or threads.
//
// The kernel's task limit is lowered to just above the current count, which acts like a full
// process table (EAGAIN) and uses no memory. A guard restores it on timeout without starting a
// process, so it works even when nothing can be started.
Result<FaultPlan> plan_processes(const FaultRequest& fault) {
  constexpr std::chrono::minutes kGuardWaits{10};  // beyond the hold
  const ParamValue& leave = fault.param("leave");
  if (leave.number < 32 || leave.number > 100000)
    return fail(Errc::usage,
                "resource.processes: leave is {}; expected 32 to 100000, because with fewer nobody "
                "could undo it",
                leave.text);
  const auto guard =
      std::chrono::duration_cast<std::chrono::seconds>(fault.step.hold + kGuardWaits);
  return plan_scripts(fault, {embedded::resource_processes_sh},
                      {leave.text, std::to_string(guard.count())},
                      fmt::format("let only {} more processes be started", leave.text),
                      "the kernel refuses to start more processes");
}

}  // namespace
}  // namespace resource

std::vector<FaultType> resource_faults() {
  using namespace resource;
  return {
      {.name = kProcessorShortage.name,
       .summary = "keep a node's CPUs busy",
       .in_plain_words = "a node is busy",
       .params = {{"load", Kind::percent, "100%", false, "how busy each worker is",
                   between("1%", "100%")},
                  {"workers", Kind::integer, "0", false, "number of workers; 0: one per CPU",
                   between("0", "1024")}},
       .precondition = "stress-ng on the node",
       .confirmed_by = "/proc/stat: share of the time that is not idle, over 2 s",
       .undone_by = "the fault's own unit is stopped; proven by its absence",
       .plan = plan_cpu,
       .needs_own_kernel = true},

      {.name = "resource.descriptors",
       .summary = "exhaust a unit's file descriptors",
       .params = {{"unit", Kind::text, "", true, "systemd unit, such as apache2.service"},
                  {"leave", Kind::integer, "0", false,
                   "how many files and connections each process may still open",
                   between("0", "1000000")}},
       .precondition = "an active unit on the node",
       .confirmed_by = "/proc/PID/limits and /proc/PID/fd: every number below the limit is in use",
       .undone_by = "each process gets back its own limits, and those started meanwhile get them "
                    "as well; proven by /proc/PID/limits",
       .plan = plan_descriptors,
       .needs_own_kernel = true},

      {.name = "resource.io",
       .summary = "keep the device of a file system busy with reads and writes",
       .params = {disk::kMount,
                  {"workers", Kind::integer, "2", false, "number of workers", between("1", "256")},
                  {"size", Kind::bytes, "64MiB", false, "file size per worker",
                   between("1MiB", "1000GB")}},
       .precondition = "stress-ng on the node; a mounted file system on a block device with space "
                       "for the files",
       .confirmed_by = "the device's busy time, over 2 s",
       .undone_by = "the fault's own unit is stopped and its folder removed, even after a reboot; "
                    "proven by their absence",
       .plan = plan_io,
       .needs_own_kernel = true},

      {.name = kMemoryShortage.name,
       .summary = "take a node's memory up to a level, or until the OOM killer kills",
       .params = {{"to", Kind::percent, "90%", false,
                   "share of MemTotal to keep in use, allowing for other processes",
                   between("1%", "98%")},
                  {"until", Kind::text, "level", false,
                   "level, or oom: until the kernel's OOM killer kills a process",
                   one_of("level oom")},
                  {"unit", Kind::text, "", false,
                   "with until: oom, the service in which memory runs out: its limit is lowered to "
                   "64 KiB; without it, the whole node"},
                  kSpareKubelet},
       .precondition = "perl-base on the node; less memory in use than intended; until: oom: no "
                       "vm.panic_on_oom, and no user-space OOM killer (systemd-oomd, earlyoom); "
                       "with unit: an active service that uses 1 MiB or more",
       .confirmed_by =
           "MemAvailable; until: oom: the kernel's count of OOM kills, excluding the fault's own "
           "process; with unit: the count of the service's slice, and its processes' exit",
       .undone_by = "the fault's own unit is stopped, a service's limits are put back, and "
                    "services that ran before run again; proven by each of these",
       .plan = plan_memory,
       .strain = Strain::stalls_node,
       .needs_own_kernel = true,
       .traits = {FaultTrait::ends_by_itself}},

      {.name = "resource.processes",
       .summary = "limit how many more processes a node can start",
       .params = {{"leave", Kind::integer, "64", false,
                   "additional processes and threads allowed"}},
       .precondition = "perl-base on the node; room for more tasks than `leave`",
       .confirmed_by = "processes are started until the kernel says EAGAIN",
       .undone_by = "kernel.threads-max is put back; proven by its value",
       .plan = plan_processes,
       .strain = Strain::stalls_node,
       .needs_own_kernel = true},
  };
}

}  // namespace ernstfall::faults
