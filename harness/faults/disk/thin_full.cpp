// disk.thin-full: an LVM thin pool has no block left: every volume in it that needs a new one gets
// an error, or waits.
//
// A thin volume of ours takes all free blocks. It outlives a reboot, so that the undo does too.
// Filling the pool must not fill its metadata: a pool whose metadata is full becomes read-only and
// has to be repaired off-line. What is free there is counted first.
#include <algorithm>
#include <array>

#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::disk::thin_full {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue pool, param_of(kFault, step, "pool"));
  ERNSTFALL_TRY(const ParamValue max, param_of(kFault, step, "max"));
  const std::string& name = pool.text;
  const bool path = name.rfind('/', 0) == 0;
  bool plain = !name.empty() && name.front() != '-' && name.back() != '/' &&
               (path || std::count(name.begin(), name.end(), '/') == 1);
  for (const std::string& part : split(path ? name.substr(1) : name, '/'))
    plain = plain && !part.empty() && part != "." && part != ".." && part.front() != '-';
  for (const char c : name)
    plain = plain && (std::isalnum(static_cast<unsigned char>(c)) != 0 ||
                      std::string_view("/._+-").find(c) != std::string_view::npos);
  if (!plain)
    return fail(Errc::usage,
                "disk.thin-full: pool is \"{}\"; expected a volume (vg0/pool or /dev/vg0/data) or "
                "a mount point",
                name);
  if (max.number < 1)
    return fail(Errc::usage, "disk.thin-full: max is \"{}\"; expected at least 1B", max.text);
  FaultPlan plan = plan_scripts(
      target, {embedded::disk_thin_full_sh, true}, {name, fmt::format("{:.0f}", max.number)},
      "take every free block of the thin pool of " + name, "the thin pool of " + name + " is full");
  std::get<ScriptAction>(plan.apply.front()).timeout = std::chrono::minutes(10);
  return plan;
}

constexpr std::array kParams{
    ParamSpec{"pool", ParamValue::Kind::text, "", true,
              "the thin pool, a thin volume in it, or where one is mounted: vg0/pool, "
              "/dev/vg0/data, /srv/cloud"},
    ParamSpec{"max", ParamValue::Kind::bytes, "64GiB", false,
              "refused when more than this is free: all of it is written"}};

const FaultType kFault{
    .name = "disk.thin-full",
    .summary = "fill an LVM thin pool: every volume in it that needs a new block gets none",
    .params = kParams,
    .precondition =
        "lvm2; an active thin pool with room in its metadata, not used by the operating system and "
        "not extended automatically (thin_pool_autoextend_threshold)",
    .confirmed_by =
        "lvs shows 100 %, the pool has not grown and has no free block, and a write fails if the "
        "pool is set to return errors",
    .undone_by =
        "the fault's own volume is discarded and removed, even after a reboot; proven by its "
        "absence, and by a pool that takes writes; DRBD's disks in it are attached again",
    .plan = plan,
    .needs_own_kernel = true,
    .traits = {FaultTrait::volume_full},
};

}  // namespace ernstfall::faults::disk::thin_full
