// device_faults: faults of a device-mapper device, such as an LVM volume. mapper.sh lists the
// arguments of their programs.
#include <algorithm>

#include "harness/execution/faults/catalog.h"
#include "harness/execution/faults/node_script.h"
#include "harness/execution/faults/shortages.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::faults {
namespace disk {
namespace {

constexpr ParamSpec kDevice{
    "device", Kind::text, "", true,
    "path of a device-mapper device, such as /dev/vg0/data or /dev/mapper/data"};

// An absolute path below /dev, or Errc::usage.
Result<std::string> device_of(const FaultRequest& fault) {
  const ParamValue& device = fault.param("device");
  const std::string& path = device.text;
  bool plain = path.starts_with("/dev/") && path.size() > 5 && path.back() != '/';
  for (const std::string& part : split(path, '/')) plain = plain && part != "." && part != "..";
  for (const char c : path) plain = plain && static_cast<unsigned char>(c) > ' ';
  if (!plain)
    return fail(Errc::usage, "{}: device is \"{}\"; expected a path below /dev", fault.type.name,
                path);
  return path;
}

// disk.error: reads and writes of a device fail, always or part of the time (dm-flakey).
Result<FaultPlan> plan_error(const FaultRequest& fault) {
  constexpr int kSecondsMax = 10;
  ERNSTFALL_TRY(const std::string device, device_of(fault));
  const auto seconds = [&](std::string_view name, int least) -> Result<int> {
    const ParamValue& value = fault.param(name);
    const Nanos duration = value.duration();
    const auto whole = std::chrono::duration_cast<std::chrono::seconds>(duration);
    if (whole != duration || whole.count() < least || whole.count() > kSecondsMax)
      return fail(Errc::usage, "disk.error: {} is \"{}\"; expected whole seconds, {}s to {}s", name,
                  value.text, least, kSecondsMax);
    return static_cast<int>(whole.count());
  };
  ERNSTFALL_TRY(const int good, seconds("good_for", 0));
  ERNSTFALL_TRY(const int bad, seconds("bad_for", 1));
  const std::string when =
      good == 0 ? std::string() : fmt::format(" for {} s of every {} s", bad, good + bad);
  return plan_scripts(
      fault, {embedded::disk_error_sh},
      {device, "flakey", "dm-flakey", "@", std::to_string(good), std::to_string(bad)},
      fmt::format("let all I/O of {} fail{}", device, when),
      fmt::format("I/O of {} fails{}", device, when));
}

// disk.hang: a device answers nothing, and returns no error either (dmsetup suspend).
Result<FaultPlan> plan_hang(const FaultRequest& fault) {
  ERNSTFALL_TRY(const std::string device, device_of(fault));
  return plan_scripts(fault, {embedded::disk_hang_sh}, {device, "suspend", ""},
                      "let " + device + " answer nothing", "all I/O of " + device + " hangs");
}

// disk.slow: every read or write of a device takes longer (dm-delay).
Result<FaultPlan> plan_slow(const FaultRequest& fault) {
  ERNSTFALL_TRY(const std::string device, device_of(fault));
  const ParamValue& by = fault.param("by");
  const ParamValue& io = fault.param("io");
  const Nanos delay = by.duration();
  const auto ms =
      std::to_string(std::chrono::duration_cast<std::chrono::milliseconds>(delay).count());
  const std::string read = io.text == "write" ? "0" : ms;
  const std::string write = io.text == "read" ? "0" : ms;
  const std::string what = io.text == "both" ? "read and write" : io.text;
  return plan_scripts(
      fault, {embedded::disk_slow_sh}, {device, "delay", "dm-delay", "@", read, "@", write},
      fmt::format("let every {} of {} take {} longer", what, device, format_duration(delay)),
      fmt::format("every {} of {} takes {} longer", what, device, format_duration(delay)));
}

// disk.thin-full: an LVM thin pool has no block left: every volume in it that needs a new one gets
// an error, or waits.
//
// A new thin volume takes all free blocks. It outlives a reboot, so the undo does too. Filling the
// pool must not fill its metadata: a pool whose metadata is full becomes read-only and has to be
// repaired off-line. Free metadata is checked first.
Result<FaultPlan> plan_thin_full(const FaultRequest& fault) {
  const ParamValue& pool = fault.param("pool");
  const ParamValue& max = fault.param("max");
  const std::string& name = pool.text;
  const bool path = name.starts_with('/');
  bool plain = !name.empty() && name.front() != '-' && name.back() != '/' &&
               (path || std::count(name.begin(), name.end(), '/') == 1);
  for (const std::string& part : split(path ? name.substr(1) : name, '/'))
    plain = plain && !part.empty() && part != "." && part != ".." && part.front() != '-';
  if (!plain || !is_alphanumeric(name, "/._+-"))
    return fail(Errc::usage,
                "disk.thin-full: pool is \"{}\"; expected a volume (vg0/pool or /dev/vg0/data) or "
                "a mount point",
                name);
  if (max.number < 1)
    return fail(Errc::usage, "disk.thin-full: max is \"{}\"; expected at least 1B", max.text);
  return plan_scripts(fault, {embedded::disk_thin_full_sh, true, std::chrono::minutes(10)},
                      {name, fmt::format("{:.0f}", max.number)},
                      "take every free block of the thin pool of " + name,
                      "the thin pool of " + name + " is full");
}

}  // namespace
}  // namespace disk

std::vector<FaultType> device_faults() {
  using namespace disk;
  return {
      {.name = "disk.error",
       .summary = "fail a device's reads and writes, constantly or intermittently",
       .params = {kDevice,
                  {"good_for", Kind::duration, "0s", false,
                   "how long the device works before it fails again: whole seconds; 0s: never"},
                  {"bad_for", Kind::duration, "1s", false, "how long it fails: whole seconds"}},
       .precondition = "a device-mapper device with linear targets only, not used by the operating "
                       "system; dm-flakey",
       .confirmed_by = "direct reads end with EIO",
       .undone_by = "the old table is reloaded and DRBD reattached if necessary; proven by the "
                    "table, DRBD's state and a read",
       .plan = plan_error,
       .strain = Strain::disk_errors,
       .needs_own_kernel = true,
       .takes = Takes::copy,
       .traits = {FaultTrait::disk_fails}},

      {.name = "disk.hang",
       .summary = "hang a device, with no answer and no error",
       .params = {kDevice},
       .precondition =
           "a device-mapper device with linear targets only, not used by the operating system",
       .confirmed_by = "a direct read waits in the kernel",
       .undone_by = "the device is resumed; proven by its table and by a read",
       .plan = plan_hang,
       .strain = Strain::stalls_node,
       .needs_own_kernel = true,
       .takes = Takes::copy,
       .traits = {FaultTrait::disk_fails}},

      {.name = kDiskSpeedShortage.name,
       .summary = "slow down a device's reads or writes",
       .params = {kDevice,
                  {"by", Kind::duration, "100ms", false, "how much longer each takes",
                   between("1ms", "10s")},
                  {"io", Kind::text, "both", false, "both, read or write",
                   one_of("both read write")}},
       .precondition = "a device-mapper device with linear targets only, not used by the operating "
                       "system; dm-delay",
       .confirmed_by = "a direct read and a flush are timed",
       .undone_by = "the old table is loaded again; proven by it and by a read",
       .plan = plan_slow,
       .needs_own_kernel = true},

      {.name = "disk.thin-full",
       .summary = "fill an LVM thin pool: every volume in it that needs a new block gets none",
       .params = {{"pool", Kind::text, "", true,
                   "the thin pool, a thin volume in it, or where one is mounted: vg0/pool, "
                   "/dev/vg0/data, /srv/cloud"},
                  {"max", Kind::bytes, "64GiB", false,
                   "refused when more than this is free: all of it is written"}},
       .precondition =
           "lvm2; an active thin pool with room in its metadata, not used by the operating system "
           "and not extended automatically (thin_pool_autoextend_threshold)",
       .confirmed_by = "lvs shows 100 %, the pool has not grown and has no free block, and a write "
                       "fails if the pool is set to return errors",
       .undone_by =
           "the fault's own volume is discarded and removed, even after a reboot; proven by its "
           "absence, and by a pool that takes writes; DRBD's disks in it are attached again",
       .plan = plan_thin_full,
       .strain = Strain::disk_errors,
       .needs_own_kernel = true,
       .traits = {FaultTrait::volume_full}},
  };
}

}  // namespace ernstfall::faults
