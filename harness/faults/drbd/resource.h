// resource: what the faults of DRBD share. For DRBD 8.4 and 9.
#pragma once

#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::drbd {

inline constexpr ParamSpec kResource{"resource", ParamValue::Kind::text, "", false,
                                     "DRBD resource; defaults to the cluster file's"};

// The parameter `resource`, or the cluster file's. Errc::usage for none, and for a node that does
// not run it.
Result<std::string> resource_of(const FaultType& type, const FaultTarget& target,
                                const FaultStep& step);

// What FaultType says of drbd.split-brain and drbd.force-primary.
inline constexpr std::string_view kSecondPrimaryNeeds =
    "a disposable cluster; the node is Secondary, its peer Primary, and both are UpToDate";
inline constexpr std::string_view kSecondPrimaryConfirmedBy =
    "the node is Primary, cut off, and takes a write; its peer is Primary, too, and alone";
inline constexpr std::string_view kSecondPrimaryUndoneBy =
    "this node's new writes are discarded (--discard-my-data) and synced from its peer; proven "
    "when every disk is UpToDate again";

// One side cut off and made Primary while the other one is, too: drbd.split-brain, and with `force`
// on outdated data drbd.force-primary.
Result<FaultPlan> plan_second_primary(const FaultType& type, const FaultTarget& target,
                                      const FaultStep& step, bool force);

}  // namespace ernstfall::faults::drbd
