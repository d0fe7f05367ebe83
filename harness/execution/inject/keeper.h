// keeper: the local dead-man. Undoes a run's faults when the harness that made them is gone.
//
// A power cut leaves nothing running on the node that could undo it, so this dead-man lives next to
// the harness, in a separate process that survives SIGKILL of the harness:
//
//   harness --starts--> keeper (own session)  --writes--> RUN/keeper.json   = armed
//   harness --1 Hz----> RUN/heartbeat (monotonic time)
//   keeper: heartbeat older than the timeout -> heal the run; RUN/keeper.json removed -> exit
//
// The heartbeat is also the harness's permission to act. It lapses a little before the keeper would
// begin, and for good, so that a harness that was paused never acts beside the keeper. Neither needs
// disk space once it is armed.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <string>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/threads.h"

namespace ernstfall {

// The harness's side.
class Keeper {
 public:
  virtual ~Keeper() = default;  // does not disarm: only disarm() does
  // The process is alive, is the one that we started, and still says so itself.
  virtual Status prove() = 0;
  // After everything is clean. A keeper that is not disarmed goes on with the recovery.
  virtual Status disarm(Deadline deadline) = 0;
  // The heartbeat has lapsed: the harness must not act any more.
  virtual bool has_taken_over() { return false; }
};

// Starts `program keeper RUN --timeout ...` and returns once it reports that it is armed.
Result<std::unique_ptr<Keeper>> arm_keeper(const std::filesystem::path& program,
                                           const std::filesystem::path& run_folder, Nanos timeout,
                                           double time_scale = 1);

// What a Keeper sends for as long as it exists.
class Heartbeat {
 public:
  Heartbeat(const std::filesystem::path& run_folder, Nanos timeout);
  bool has_lapsed();

 private:
  void beat();

  const Fd file_;
  const Nanos lease_;
  Mutex mutex_;
  SteadyTime last_beat_ = steady_now();
  Thread thread_;
};

Status ask_keeper_to_end(const std::filesystem::path& run_folder);

// The keeper's side: returns when there is nothing left to guard. `heal` is called at most once:
// after `timeout`, or after a few missed heartbeats if `cannot_wait` says so.
Status keep(
    const std::filesystem::path& run_folder, Nanos timeout, const std::function<Status()>& heal,
    const std::function<bool()>& cannot_wait = [] { return false; });

}  // namespace ernstfall
