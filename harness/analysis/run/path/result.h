// result: what became of each hop of the user's path during a run.
#pragma once

#include "harness/execution/path/pod_states.h"

namespace ernstfall {

struct HopSpan {
  enum class State : std::uint8_t { up, down, unknown };
  TimeNs begin = 0;
  TimeNs end = 0;
  State state = State::unknown;
  std::string node = {};  // on which it came up
};

// A new pod's time on one node, or without one, until it was Ready or ended.
struct PodWait {
  PodState pod;  // with the last reason that it gave
  TimeNs end = 0;
  bool became_ready = false;
};

struct HopCourse {
  Hop hop;
  std::vector<HopSpan> spans = {};  // contiguous
  std::vector<PodWait> waits = {};

  const HopSpan* at(TimeNs time) const;
};

// What the hops say about one outage.
struct PathCause {
  std::optional<Hop> cause;        // the hop that kept users waiting longest
  std::string reason;              // of its pod: "FailedMount"
  std::optional<TimeNs> back_at;   // when it was back, if that ended the outage
  std::optional<TimeNs> whole_at;  // when the last pod was Ready again
  // From here to the outage's end the health page answered, and requests timed out.
  std::optional<TimeNs> slow_from;
  Text story;
  Text first_advice;
  std::vector<Text> further_advice;
};

struct PathResult : PathCause {
  std::vector<HopCourse> hops;
};

}  // namespace ernstfall
