// filter: faults that drop packets, using rules in their own nft table, or tc filters where the
// node's nft cannot do it.
#pragma once

#include "harness/execution/faults/net/scope.h"

namespace ernstfall::faults::net {

struct Filter {
  int longer_than = 0;    // only packets longer than this, in bytes with IP header; 0: all
  bool loopback = false;  // also packets of the node to itself (a local DNS resolver)
  Nanos down = {};  // flapping: dropped for `down`, then let through for `up`; 0: all the time
  Nanos up = {};
  bool answers = false;         // refused unless all queried hosts answer on the ports first
  double above_bits_per_s = 0;  // only what exceeds this rate; 0: all
};

// FaultType texts shared by these faults.
inline constexpr std::string_view kFilterNeeds =
    "iputils-ping and nftables on the node; if nft cannot filter, iproute2, and no existing tc "
    "filters";
// For faults that can also reject packets.
inline constexpr std::string_view kRejectNeeds =
    "iputils-ping, bash and nftables on the node; if nft cannot filter, iproute2, no existing tc "
    "filters, and mode drop";
inline constexpr std::string_view kFilterUndoneBy =
    "the fault's nft table or tc filters are deleted; proven by their absence";

inline constexpr ParamSpec kMode{"mode",
                                 Kind::text,
                                 "drop",
                                 false,
                                 "drop (silence) or reject (the sender gets an error)",
                                 one_of("drop reject")};

// A fault with kMode may answer with a reset or an ICMP error instead of silence.
FaultPlan plan_filter(const FaultRequest& fault, const Scope& scope, const Filter& filter);

}  // namespace ernstfall::faults::net
