// disk.error: reads and writes of a device fail, always or part of the time (dm-flakey).
#include <array>

#include "harness/faults/disk/mapper.h"

namespace ernstfall::faults::disk::error {

constexpr int kSecondsMax = 10;

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string device, device_of(kFault, step));
  const auto seconds = [&](std::string_view name, int least) -> Result<int> {
    ERNSTFALL_TRY(const ParamValue value, param_of(kFault, step, name));
    const Nanos duration(static_cast<std::int64_t>(value.number));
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
      target, {embedded::disk_error_sh},
      {device, "flakey", "dm-flakey", "@", std::to_string(good), std::to_string(bad)},
      fmt::format("let all I/O of {} fail{}", device, when),
      fmt::format("I/O of {} fails{}", device, when));
}

constexpr std::array kParams{
    kDevice,
    ParamSpec{"good_for", ParamValue::Kind::duration, "0s", false,
              "how long the device works before it fails again: whole seconds; 0s: never"},
    ParamSpec{"bad_for", ParamValue::Kind::duration, "1s", false,
              "how long it fails: whole seconds"}};

const FaultType kFault{
    .name = "disk.error",
    .summary = "fail a device's reads and writes, constantly or intermittently",
    .params = kParams,
    .precondition =
        "a device-mapper device with linear targets only, not used by the operating system; "
        "dm-flakey",
    .confirmed_by = "direct reads end with EIO",
    .undone_by =
        "the old table is reloaded and DRBD reattached if necessary; proven by the table, DRBD's "
        "state and a read",
    .plan = plan,
    .needs_own_kernel = true,
    .takes = Takes::copy,
    .traits = {FaultTrait::disk_fails},
};

}  // namespace ernstfall::faults::disk::error
