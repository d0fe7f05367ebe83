// resource.cpu: processes that compute keep the processors busy.
#include <array>

#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::resource::cpu {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue load, param_of(kFault, step, "load"));
  ERNSTFALL_TRY(const ParamValue workers, param_of(kFault, step, "workers"));
  if (load.number < 1)
    return fail(Errc::usage, "resource.cpu: load is \"{}\"; expected 1% to 100%", load.text);
  if (workers.number < 0 || workers.number > 1024)
    return fail(Errc::usage, "resource.cpu: workers is {}; expected 0 to 1024", workers.text);
  const std::string who =
      workers.number == 0 ? "all processors" : fmt::format("{} processors", workers.text);
  return plan_scripts(
      target, {embedded::resource_cpu_sh}, {fmt::format("{:.0f}", load.number), workers.text},
      fmt::format("keep {} busy for {} of the time", who, load.text), "processors are busy");
}

constexpr std::array kParams{
    ParamSpec{"load", ParamValue::Kind::percent, "100%", false, "how busy each worker is"},
    ParamSpec{"workers", ParamValue::Kind::integer, "0", false,
              "number of workers; 0: one per processor"}};

const FaultType kFault{
    .name = "resource.cpu",
    .summary = "keep a node's processors busy",
    .in_plain_words = "a node is busy",
    .params = kParams,
    .precondition = "stress-ng on the node",
    .confirmed_by = "/proc/stat: share of the time that is not idle, over 2 s",
    .undone_by = "the fault's own unit is stopped; proven by its absence",
    .plan = plan,
    .needs_own_kernel = true,
};

}  // namespace ernstfall::faults::resource::cpu
