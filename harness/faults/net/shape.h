// shape: the faults that make packets late, rare, double, slow, overtaken or damaged, by leading
// them through a device of our own (shape.sh). No queue that a node already has is touched.
//
// A fault says as data what its queue does, and what of that is measured. Its packets are led
// through one queue at a time: a second fault of this kind on the same ones is refused.
#pragma once

#include "harness/faults/net/scope.h"

namespace ernstfall::faults::net {

// A function of measure.sh, and what it counts.
struct Measure {
  std::string_view function;
  bool reads_packets = false;  // one by one, behind the queue
};
inline constexpr Measure kLater{"later"};  // microseconds, the shortest of some round trips
inline constexpr Measure kLaterOnAverage{"later_on_average"};
inline constexpr Measure kHeldBack{"held_back"};  // packets of many at once that had to wait
inline constexpr Measure kLost{"lost"};
inline constexpr Measure kDoubled{"doubled"};
inline constexpr Measure kOvertaken{"overtaken", true};
inline constexpr Measure kDamaged{"damaged", true};

// So many that a share of them, in percent, shows with near certainty.
int packets_to_show(double share);

// What shows that the queue does it.
struct Effect {
  Measure measure;
  double at_least = 1;  // and from how much on; of times, each way
  int packets = 20;     // that are sent for it
  int patience_s = 2;   // how long the last of them may take
};

struct Shape {
  std::string queue;             // words of `tc qdisc`: "netem limit 20000 delay 100000us"
  std::string words;             // "delay by 100ms", before "packets ..."
  std::vector<Effect> effects;   // each has to be seen
  std::string inner_queue = {};  // behind the first one, in its words
};

// What one queue does beside other things.
struct ShapePart {
  std::string queue;  // "delay 100000us"
  std::string words;  // "delay by 100ms"
  Effect effect;
};
// Of these parameters. With `lost_percent` some of the packets that show it do not come back.
Result<ShapePart> lateness(const FaultRequest& fault, const ParamValue& delay,
                           const ParamValue& jitter, double lost_percent = 0);
// A queue of its own: packets that would wait for longer than `queue` vanish.
Result<ShapePart> slowness(const FaultRequest& fault, const ParamValue& rate,
                           const ParamValue& queue);

// A queue that holds more packets than any delay here piles up on the networks that this is for.
inline constexpr std::string_view kNetem = "netem limit 20000";

// What FaultType says of each of them.
inline constexpr std::string_view kShapeNeeds =
    "iproute2, iputils-ping and kmod on the node; ifb and netem or tbf in its kernel";
// Of those whose measure reads packets.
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
