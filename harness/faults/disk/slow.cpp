// disk.slow: every read or write of a device takes longer (dm-delay).
#include <array>

#include "harness/core/units.h"
#include "harness/faults/disk/mapper.h"

namespace ernstfall::faults::disk::slow {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string device, device_of(kFault, step));
  ERNSTFALL_TRY(const ParamValue by, param_of(kFault, step, "by"));
  ERNSTFALL_TRY(const ParamValue io, param_of(kFault, step, "io"));
  const Nanos delay(static_cast<std::int64_t>(by.number));
  if (delay < std::chrono::milliseconds(1) || delay > std::chrono::seconds(10))
    return fail(Errc::usage, "disk.slow: by is \"{}\"; expected 1ms to 10s", by.text);
  if (io.text != "both" && io.text != "read" && io.text != "write")
    return fail(Errc::usage, "disk.slow: io is \"{}\"; expected both, read or write", io.text);
  const auto ms =
      std::to_string(std::chrono::duration_cast<std::chrono::milliseconds>(delay).count());
  const std::string read = io.text == "write" ? "0" : ms;
  const std::string write = io.text == "read" ? "0" : ms;
  const std::string what = io.text == "both" ? "read and write" : io.text;
  return plan_scripts(
      target, {embedded::disk_slow_sh}, {device, "delay", "dm-delay", "@", read, "@", write},
      fmt::format("let every {} of {} take {} longer", what, device, format_duration(delay)),
      fmt::format("every {} of {} takes {} longer", what, device, format_duration(delay)));
}

constexpr std::array kParams{
    kDevice,
    ParamSpec{"by", ParamValue::Kind::duration, "100ms", false, "how much longer each takes"},
    ParamSpec{"io", ParamValue::Kind::text, "both", false, "both, read or write"}};

const FaultType kFault{
    .name = "disk.slow",
    .summary = "slow down a device's reads or writes",
    .params = kParams,
    .precondition =
        "a device-mapper device with linear targets only, not used by the operating system; "
        "dm-delay",
    .confirmed_by = "a direct read and a flush are timed",
    .undone_by = "the old table is loaded again; proven by it and by a read",
    .plan = plan,
    .needs_own_kernel = true,
};

}  // namespace ernstfall::faults::disk::slow
