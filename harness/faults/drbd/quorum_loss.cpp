// drbd.quorum-loss: a node is left without the members that make its quorum: it must stop writing.
//
// Only DRBD's own connections are cut, all of them: the network, SSH and Kubernetes stay whole.
// Two things decide whether DRBD then says `quorum:no`, and both are here:
//   * without --force a disconnect is agreed on: the peer outdates itself, and a node that knows
//     all others to be outdated keeps its quorum (the last man standing);
//   * of a Primary that still has quorum through others, a peer with a disk that goes away is
//     outdated as well. So the diskless members, whose votes only break ties, go first.
#include <array>

#include "harness/faults/drbd/resource.h"

namespace ernstfall::faults::drbd::quorum_loss {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string res, resource_of(kFault, target, step));
  return plan_scripts(
      target, {embedded::drbd_quorum_loss_sh}, {res},
      "cut " + res + " on " + target.node.name + " off from every member of its quorum",
      res + " has no quorum on " + target.node.name);
}

constexpr std::array kParams{kResource};

const FaultType kFault{
    .name = "drbd.quorum-loss",
    .summary = "cut a node's DRBD off from every member of its quorum",
    .params = kParams,
    .precondition =
        "DRBD 9 (the kernel module; 8.4 has no quorum) with quorum on, and not 1; connected and "
        "UpToDate, matches its configuration file; a Primary with on-no-quorum io-error loses its "
        "file system until it is remounted, so add an operator step",
    .confirmed_by =
        "DRBD says quorum:no, the resource has no TCP connection, and with on-no-quorum suspend-io "
        "the I/O of a Primary is suspended",
    .undone_by =
        "connected again; proven when every disk is UpToDate, quorum is back, and no I/O is "
        "suspended or failed",
    .plan = plan,
    .takes = Takes::copy,
    .traits = {FaultTrait::quorum_lost, FaultTrait::stands_alone},
};

}  // namespace ernstfall::faults::drbd::quorum_loss
