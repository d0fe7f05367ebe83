// resource.io: processes read and write past the cache and keep a file system's device busy.
#include <array>

#include "harness/faults/catalog.h"
#include "harness/faults/disk/mount.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::resource::io {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string mount, disk::mount_of(kFault, step));
  ERNSTFALL_TRY(const ParamValue workers, param_of(kFault, step, "workers"));
  ERNSTFALL_TRY(const ParamValue size, param_of(kFault, step, "size"));
  if (workers.number < 1 || workers.number > 256)
    return fail(Errc::usage, "resource.io: workers is {}; expected 1 to 256", workers.text);
  if (size.number < 1 << 20 || size.number > 1e12)
    return fail(Errc::usage, "resource.io: size is \"{}\"; expected 1MiB to 1000GB", size.text);
  return plan_scripts(
      target, {embedded::resource_io_sh, true},
      {mount, workers.text, fmt::format("{:.0f}", size.number)},
      fmt::format("let {} processes read and write {} without a pause", workers.text, mount),
      "the device of " + mount + " is busy");
}

constexpr std::array kParams{
    disk::kMount, ParamSpec{"workers", ParamValue::Kind::integer, "2", false, "number of workers"},
    ParamSpec{"size", ParamValue::Kind::bytes, "64MiB", false, "file size per worker"}};

const FaultType kFault{
    .name = "resource.io",
    .summary = "keep the device of a file system busy with reads and writes",
    .params = kParams,
    .precondition =
        "stress-ng on the node; a mounted file system on a block device with space for the files",
    .confirmed_by = "the device's busy time, over 2 s",
    .undone_by =
        "the fault's own unit is stopped and its folder removed, even after a reboot; proven by "
        "their absence",
    .plan = plan,
    .needs_own_kernel = true,
};

}  // namespace ernstfall::faults::resource::io
