// disk.fill: one file takes the space of a file system until a level is reached.
#include <array>
#include <cmath>

#include "harness/faults/disk/mount.h"

namespace ernstfall::faults::disk::fill {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string mount, mount_of(kFault, step));
  ERNSTFALL_TRY(const ParamValue to, param_of(kFault, step, "to"));
  ERNSTFALL_TRY(const ParamValue leave, param_of(kFault, step, "leave"));
  const bool by_rest = step.params.count("leave") != 0;
  if (by_rest && step.params.count("to") != 0)
    return fail(Errc::usage, "disk.fill: give \"to\" or \"leave\", not both");
  if (!by_rest && to.number < 1)
    return fail(Errc::usage, "disk.fill: to is \"{}\"; expected 1% to 100%", to.text);
  const Argv args{mount, by_rest ? "leave" : fmt::format("{:.0f}", to.number * 100),
                  fmt::format("{:.0f}", leave.number)};
  const std::string words = by_rest ? fmt::format("{} until {} are left", mount, leave.text)
                                    : fmt::format("{} to {}", mount, to.text);
  FaultPlan plan = plan_scripts(target, {embedded::disk_fill_sh, true}, args, "fill " + words,
                                mount + " is filled");
  // Where fallocate is not supported, zeros are written.
  std::get<ScriptAction>(plan.apply.front()).timeout = std::chrono::minutes(5);
  return plan;
}

constexpr std::array kParams{kMount,
                             ParamSpec{"to", ParamValue::Kind::percent, "100%", false,
                                       "target usage as df counts it; root's reserve stays free"},
                             ParamSpec{"leave", ParamValue::Kind::bytes, "0B", false,
                                       "instead of \"to\": bytes left for ordinary users"}};

const FaultType kFault{
    .name = "disk.fill",
    .summary = "fill a file system",
    .in_plain_words = "a disk is full",
    .params = kParams,
    .precondition = "a mounted file system on a block device that is not at the level yet",
    .confirmed_by = "statfs, and ENOSPC for an ordinary user if less than 16 MiB is left",
    .undone_by = "the fault's one file is removed, even after a reboot; proven by its absence",
    .plan = plan,
    .traits = {FaultTrait::volume_full},
};

}  // namespace ernstfall::faults::disk::fill
