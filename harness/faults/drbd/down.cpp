// drbd.down: a replica is switched off on its node: the other one is alone.
#include <array>

#include "harness/faults/drbd/resource.h"

namespace ernstfall::faults::drbd::down {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string res, resource_of(kFault, target, step));
  return plan_scripts(target, {embedded::drbd_down_sh}, {res},
                      "switch " + res + " off on " + target.node.name, res + " is down");
}

constexpr std::array kParams{kResource};

const FaultType kFault{
    .name = "drbd.down",
    .summary = "switch a DRBD replica off on its node",
    .params = kParams,
    .precondition =
        "the node is Secondary; the resource is connected and UpToDate, and matches its "
        "configuration file",
    .confirmed_by =
        "DRBD does not know the resource, it has no TCP connection, and its disks are not in use",
    .undone_by = "switched on again; proven when every disk is UpToDate again, after the resync",
    .plan = plan,
    .takes = Takes::copy,
    .traits = {FaultTrait::peer_told},
};

}  // namespace ernstfall::faults::drbd::down
