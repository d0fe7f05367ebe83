// drbd.pause-sync: no resync runs: what a replica missed it goes on missing.
#include <array>

#include "harness/faults/drbd/resource.h"

namespace ernstfall::faults::drbd::pause_sync {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string res, resource_of(kFault, target, step));
  return plan_scripts(target, {embedded::drbd_pause_sync_sh}, {res},
                      "pause every resync of " + res + " on " + target.node.name,
                      "a resync of " + res + " cannot run");
}

constexpr std::array kParams{kResource};

const FaultType kFault{
    .name = "drbd.pause-sync",
    .summary = "pause current and future resyncs of a DRBD resource",
    .params = kParams,
    .precondition = "the resource is connected and UpToDate, and its resync is not paused",
    .confirmed_by = "DRBD says that the resync is suspended by the user",
    .undone_by =
        "resumed, unless it was paused before; proven by the flag, and by disks that are UpToDate",
    .plan = plan,
};

}  // namespace ernstfall::faults::drbd::pause_sync
