// drbd.detach: a node loses its disk below DRBD and goes on with that of its peer.
#include <array>

#include "harness/faults/drbd/resource.h"

namespace ernstfall::faults::drbd::detach {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string res, resource_of(kFault, target, step));
  return plan_scripts(target, {embedded::drbd_detach_sh}, {res},
                      "detach the disk of " + res + " on " + target.node.name,
                      res + " has no disk here");
}

constexpr std::array kParams{kResource};

const FaultType kFault{
    .name = "drbd.detach",
    .summary = "take the backing disk from a DRBD resource",
    .params = kParams,
    .precondition =
        "the resource is connected and UpToDate, here and on a peer, and matches its configuration "
        "file",
    .confirmed_by = "DRBD says Diskless, and the disk is not in use",
    .undone_by = "attached again; proven when every disk is UpToDate again, after the resync",
    .plan = plan,
    .takes = Takes::copy,
    .traits = {FaultTrait::disk_fails},
};

}  // namespace ernstfall::faults::drbd::detach
