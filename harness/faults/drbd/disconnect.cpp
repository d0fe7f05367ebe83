// drbd.disconnect: replication stops by command, as after a failed authentication or by a slip of
// the hand.
#include <array>

#include "harness/faults/drbd/resource.h"

namespace ernstfall::faults::drbd::disconnect {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string res, resource_of(kFault, target, step));
  return plan_scripts(target, {embedded::drbd_disconnect_sh}, {res},
                      "disconnect " + res + " on " + target.node.name,
                      res + " is cut from its peers");
}

constexpr std::array kParams{kResource};

const FaultType kFault{
    .name = "drbd.disconnect",
    .summary = "disconnect a DRBD resource from its peers by command",
    .params = kParams,
    .precondition = "the resource is connected and UpToDate, and matches its configuration file",
    .confirmed_by = "the connection is StandAlone, and the resource has no TCP connection",
    .undone_by = "connected again; proven when every disk is UpToDate again, after the resync",
    .plan = plan,
    .traits = {FaultTrait::link_cut, FaultTrait::replication_alone, FaultTrait::peer_told,
               FaultTrait::stands_alone},
};

}  // namespace ernstfall::faults::drbd::disconnect
