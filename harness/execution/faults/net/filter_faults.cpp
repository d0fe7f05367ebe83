// filter_faults: packets that do not pass at all (filter.h).
#include "harness/execution/faults/net/filter.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::faults {
namespace net {
namespace {

// net.black-hole: large packets are silently dropped, as on a path with an unreported MTU.
Result<FaultPlan> plan_black_hole(const FaultRequest& fault) {
  ERNSTFALL_TRY(const Scope scope, scope_of(fault));
  const ParamValue& longest = fault.param("longer_than");
  return plan_filter(fault, scope, {.longer_than = static_cast<int>(longest.number)});
}

// net.dns-failure: no name can be resolved: port 53 is silent, even for local resolvers.
Result<FaultPlan> plan_dns_failure(const FaultRequest& fault) {
  ERNSTFALL_TRY(Scope scope, scope_of(fault));
  scope.ports = "53";
  scope.words = "of DNS on " + fault.node.name;
  return plan_filter(fault, scope, {.loopback = true});
}

// net.drop: the node's line is down for a moment. The node times it, so a short one is exact.
Result<FaultPlan> plan_drop(const FaultRequest& fault) {
  ERNSTFALL_TRY(const Scope scope, scope_of(fault));
  return plan_filter(fault, scope,
                     {.down = std::max<Nanos>(fault.step.hold, std::chrono::seconds(1))});
}

// net.flap: the link to others is down, up, down, up.
Result<FaultPlan> plan_flap(const FaultRequest& fault) {
  constexpr Nanos kShortest = std::chrono::milliseconds(500);
  ERNSTFALL_TRY(const Scope scope, scope_of(fault));
  const Filter filter{.down = fault.param("down").duration(), .up = fault.param("up").duration()};
  // Adding and removing the rules takes time too.
  if (filter.down < kShortest || filter.up < kShortest)
    return fail(Errc::usage, "net.flap: down and up are at least {}", format_duration(kShortest));
  return plan_filter(fault, scope, filter);
}

// net.one-way: packets pass one way only; connections need both.
Result<FaultPlan> plan_one_way(const FaultRequest& fault) {
  ERNSTFALL_TRY(const Scope scope, scope_of(fault));
  if (scope.direction == "both")
    return fail(Errc::usage,
                "net.one-way: direction is in or out; for both there is net.partition");
  return plan_filter(fault, scope, {});
}

// net.partition: no packet passes between a node and others, even on established connections.
Result<FaultPlan> plan_partition(const FaultRequest& fault) {
  ERNSTFALL_TRY(const Scope scope, scope_of(fault));
  return plan_filter(fault, scope, {});
}

// net.port-block: no packet from or to some ports passes; everything else does.
Result<FaultPlan> plan_port_block(const FaultRequest& fault) {
  ERNSTFALL_TRY(const Scope scope, scope_of(fault));
  if (scope.ports == "any")
    return fail(Errc::usage, "net.port-block: name the ports; for all there is net.partition");
  return plan_filter(fault, scope, {});
}

}  // namespace
}  // namespace net

std::vector<FaultType> filter_faults() {
  using namespace net;
  return {
      {.name = "net.black-hole",
       .summary = "silently drop packets above a given size",
       .params = {kFrom,
                  kPorts,
                  kDirection,
                  {"longer_than", Kind::bytes, "1400B", false,
                   "the longest packet that passes, with its IP header",
                   // An IPv4 host may rely on packets of 68 bytes.
                   between("68B", "65000B")}},
       .precondition = kFilterNeeds,
       .confirmed_by = "the rules have matched packets, and the others do not answer a long ping",
       .undone_by = kFilterUndoneBy,
       .plan = plan_black_hole,
       .traits = {FaultTrait::link_cut}},

      {.name = "net.dns-failure",
       .summary = "block all DNS traffic, including to local resolvers",
       .params = {kMode},
       .precondition = kRejectNeeds,
       .confirmed_by = "the rules have matched packets, and the node's name servers do not answer",
       .undone_by = kFilterUndoneBy,
       .plan = plan_dns_failure},

      {.name = "net.drop",
       .summary = "block all of a node's traffic for exactly the hold time, a second at least",
       .precondition = kFilterNeeds,
       .confirmed_by = "the rules have matched packets while the link was down",
       .undone_by = "the node removes the rules on time; afterwards proven by their absence",
       .plan = plan_drop,
       .takes = Takes::copy,
       .only_by_name = true,
       .node_fate = NodeFate::away,
       .traits = {FaultTrait::node_isolated, FaultTrait::peer_silent, FaultTrait::passes}},

      {.name = "net.flap",
       .summary = "repeatedly cut and restore the link between a node and others",
       .params = {kFrom,
                  kPorts,
                  kDirection,
                  {"down", Kind::duration, "5s", false, "how long it is down each time"},
                  {"up", Kind::duration, "5s", false, "how long it is up each time"}},
       .precondition = kFilterNeeds,
       .confirmed_by = "the rules have matched packets while it was down",
       .undone_by = "the flapping process is stopped and its nft table or tc filters are deleted; "
                    "proven by their absence",
       .plan = plan_flap},

      {.name = "net.isolate",
       .summary = "block all of a node's traffic, except with its own pods and containers",
       .in_plain_words = "a node is cut off from everyone",
       .params = {kMode},
       .precondition = kFilterNeeds,
       .confirmed_by = "the rules have matched packets, and the node cannot ping Ernstfall",
       .undone_by = kFilterUndoneBy,
       .plan = plan_partition,
       .works_in_docker = true,
       .takes = Takes::copy,
       .node_fate = NodeFate::away,
       .traits = {FaultTrait::node_isolated, FaultTrait::peer_silent, FaultTrait::quorum_lost}},

      {.name = "net.one-way",
       .summary = "block one direction between a node and others",
       .params = {kFrom,
                  kPorts,
                  {"direction", Kind::text, "in", false,
                   "which direction is cut, as seen from the node: in or out"}},
       .precondition = kFilterNeeds,
       .confirmed_by = "the rules have matched packets, and the others do not answer a ping",
       .undone_by = kFilterUndoneBy,
       .plan = plan_one_way,
       .works_in_docker = true,
       .traits = {FaultTrait::link_cut, FaultTrait::peer_silent}},

      {.name = "net.partition",
       .summary = "block traffic between a node and others",
       .params = {kFrom,
                  kPorts,
                  kDirection,
                  {"mode", Kind::text, "drop", false,
                   "drop (silence, as when a cable is cut) or reject (the sender gets an error)",
                   kMode.allowed}},
       .precondition = kFilterNeeds,
       .confirmed_by = "the rules have matched packets, and the others do not answer a ping",
       .undone_by = kFilterUndoneBy,
       .plan = plan_partition,
       .works_in_docker = true,
       .traits = {FaultTrait::link_cut, FaultTrait::peer_silent}},

      {.name = "net.port-block",
       .summary = "block traffic to and from given ports",
       .params = {kFrom,
                  {"ports", Kind::text, "", true, "TCP and UDP ports: 7789 or 6443,10250-10260"},
                  kDirection,
                  kMode},
       .precondition = kRejectNeeds,
       .confirmed_by = "the rules match packets from test connections",
       .undone_by = kFilterUndoneBy,
       .plan = plan_port_block,
       .traits = {FaultTrait::link_cut, FaultTrait::replication_alone}},
  };
}

}  // namespace ernstfall::faults
