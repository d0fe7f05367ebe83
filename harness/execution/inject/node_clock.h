// node_clock: guaranteed bounds on a node's wall clock relative to the local steady clock: each
// reading is taken between sending the query and receiving the reply.
//
// Starting a process takes a tenth of a second on an emulated machine, which is most of the
// uncertainty. So a persistent shell on the node answers line by line, and a query costs one round
// trip.
#pragma once

#include <cstdint>
#include <memory>
#include <stop_token>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/remote/remote.h"

namespace ernstfall {

// One query and its reply.
struct ClockReading {
  SteadyTime asked;
  SteadyTime answered;
  std::int64_t node_ns = 0;  // the node's wall clock in between, ns since 1970

  Nanos round_trip() const { return answered - asked; }
};

// Queries one node repeatedly. Not thread-safe.
class NodeClockReader {
 public:
  explicit NodeClockReader(Remote& remote) : remote_(remote) {}

  // Takes one reading; the first starts the shell. A lost shell (node restart) is started again. If
  // no shell can be kept open, runs one command per reading. Errc::protocol if the reply is not a
  // time; else as Remote.
  Result<ClockReading> ask(Deadline deadline, const std::stop_token& stop);
  // The shortest round trip of up to `questions` readings before the deadline; takes at least one.
  Result<ClockReading> ask_best(int questions, Deadline deadline, const std::stop_token& stop);

 private:
  Status open(Deadline deadline, const std::stop_token& stop);
  Result<ClockReading> ask_shell(Deadline deadline, const std::stop_token& stop);
  Result<ClockReading> ask_command(Deadline deadline, const std::stop_token& stop);

  Remote& remote_;
  std::unique_ptr<LineStream> shell_;
  bool by_command_ = false;  // no persistent shell
  std::uint64_t number_ = 0;
};

struct NodeClock {
  // The node's wall clock minus our steady clock.
  std::int64_t ahead_min_ns = 0;
  std::int64_t ahead_max_ns = 0;
  Nanos command_time{};  // from sending a command to its first reply

  std::int64_t ahead_ns() const { return ahead_min_ns + (ahead_max_ns - ahead_min_ns) / 2; }
  std::int64_t uncertainty_ns() const { return (ahead_max_ns - ahead_min_ns) / 2; }
};

// Takes `questions` readings, each narrowing the bounds. Errc::protocol if a reply is not a time,
// or the clock was set between two readings.
Result<NodeClock> measure_node_clock(Remote& remote, int questions, Deadline deadline,
                                     const std::stop_token& stop);

}  // namespace ernstfall
