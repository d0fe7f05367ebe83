// resource.processes: the node can start only a few more processes or threads.
//
// The kernel's limit of tasks is lowered to what runs now and a few more, which ends as a full
// table of processes does (EAGAIN), and takes no memory. A guard puts it back by itself when its
// time is over, without starting anything: it works even when nothing can be started any more.
#include <array>

#include "harness/core/units.h"
#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::resource::processes {

constexpr std::chrono::minutes kGuardWaits{10};  // beyond the hold

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue leave, param_of(kFault, step, "leave"));
  if (leave.number < 32 || leave.number > 100000)
    return fail(Errc::usage,
                "resource.processes: leave is {}; expected 32 to 100000, because with fewer nobody "
                "could undo it",
                leave.text);
  const auto guard = std::chrono::duration_cast<std::chrono::seconds>(step.hold + kGuardWaits);
  return plan_scripts(target, {embedded::resource_processes_sh},
                      {leave.text, std::to_string(guard.count())},
                      fmt::format("let only {} more processes be started", leave.text),
                      "the kernel refuses to start more processes");
}

constexpr std::array kParams{ParamSpec{"leave", ParamValue::Kind::integer, "64", false,
                                       "additional processes and threads allowed"}};

const FaultType kFault{
    .name = "resource.processes",
    .summary = "limit how many more processes a node can start",
    .params = kParams,
    .precondition = "perl-base on the node; room for more tasks than `leave`",
    .confirmed_by = "processes are started until the kernel says EAGAIN",
    .undone_by = "kernel.threads-max is put back; proven by its value",
    .plan = plan,
    .needs_own_kernel = true,
};

}  // namespace ernstfall::faults::resource::processes
