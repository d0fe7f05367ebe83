// drbd.outdate: a Secondary knows that its data is old, and refuses to be promoted.
#include <array>

#include "harness/faults/drbd/resource.h"

namespace ernstfall::faults::drbd::outdate {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string res, resource_of(kFault, target, step));
  return plan_scripts(target, {embedded::drbd_outdate_sh}, {res},
                      "cut " + res + " off and outdate it on " + target.node.name,
                      res + " refuses to become Primary");
}

constexpr std::array kParams{kResource};

const FaultType kFault{
    .name = "drbd.outdate",
    .summary = "disconnect a Secondary and mark its data as outdated",
    .params = kParams,
    .precondition =
        "the node is Secondary and its peer Primary; connected and UpToDate, matches its "
        "configuration file",
    .confirmed_by = "the disk is Outdated, and a promotion without force is refused",
    .undone_by = "connected again; proven when every disk is UpToDate again, after the resync",
    .plan = plan,
    .takes = Takes::copy,
    .traits = {FaultTrait::stands_alone},
};

}  // namespace ernstfall::faults::drbd::outdate
