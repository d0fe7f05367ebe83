// shape: faults that delay, drop, duplicate, throttle, reorder or corrupt packets by routing them
// through a dedicated device (shape.sh). The node's existing queues are untouched.
//
// A fault declares what its queue does and what is measured. Packets pass through one queue at a
// time: a second such fault on the same packets is refused.
#pragma once

#include "harness/execution/faults/net/scope.h"

namespace ernstfall::faults::net {

// A function of measure.sh, and what it counts.
struct Measure {
  std::string_view function;
  bool reads_packets = false;  // one by one, after the queue
};
inline constexpr Measure kLater{"later"};  // microseconds, the shortest of several round trips
inline constexpr Measure kLaterOnAverage{"later_on_average"};
inline constexpr Measure kHeldBack{"held_back"};  // packets in a burst that had to wait
inline constexpr Measure kLost{"lost"};
inline constexpr Measure kDoubled{"doubled"};
inline constexpr Measure kOvertaken{"overtaken", true};
inline constexpr Measure kDamaged{"damaged", true};

// Packets needed to detect `share` percent with near certainty.
int packets_to_show(double share);

// Evidence that the queue works.
struct Effect {
  Measure measure;
  double at_least = 1;  // threshold; for times, each way
  int packets = 20;     // how many to send
  int patience_s = 2;   // how long the last of them may take
};

struct Shape {
  std::string queue;             // `tc qdisc` syntax: "netem limit 20000 delay 100000us"
  std::string words;             // "delay by 100ms", before "packets ..."
  std::vector<Effect> effects;   // each has to be seen
  std::string inner_queue = {};  // after the first one; same syntax
};

// One of several effects of a queue.
struct ShapePart {
  std::string queue;  // "delay 100000us"
  std::string words;  // "delay by 100ms"
  Effect effect;
};
// Built from these parameters. With `lost_percent`, some test packets do not come back.
Result<ShapePart> lateness(const FaultRequest& fault, const ParamValue& delay,
                           const ParamValue& jitter, double lost_percent = 0);
// A separate queue: drops packets that would wait longer than `queue`.
Result<ShapePart> slowness(const FaultRequest& fault, const ParamValue& rate,
                           const ParamValue& queue);

// A queue large enough for the backlog of any delay here on the intended networks.
inline constexpr std::string_view kNetem = "netem limit 20000";

// FaultType texts shared by these faults.
inline constexpr std::string_view kShapeNeeds =
    "iproute2, iputils-ping and kmod on the node; ifb and netem or tbf in its kernel";
// For faults whose measure reads packets.
inline constexpr std::string_view kCaptureNeeds =
    "iproute2, iputils-ping, kmod and perl-base on the node; ifb and netem in its kernel; peers "
    "that answer a ping, unless the direction is out";
inline constexpr std::string_view kShapeUndoneBy =
    "the fault's filters and device are removed, as are clsact and the ifb module if it added them "
    "and they are unused";

Result<FaultPlan> plan_shape(const FaultRequest& fault, const Shape& shape);

inline constexpr ParamSpec kShare{"share", Kind::percent, "10%", false,
                                  "share of packets, chosen at random"};
// In percent: Errc::usage unless above 0, at most `most`, and at least `least`.
Result<double> share_of(const FaultRequest& fault, double most = 100, double least = 0);

}  // namespace ernstfall::faults::net
