// runner: one run from plan to collected evidence. The verdict is not made here but from the
// history.
//
//   preflight -> baseline -> [ inject -> hold (operator) -> undo ]* -> settle -> restore -> repair
//   -> verify -> compare (after a rehearsal) -> heal (only if something is left) -> collect
//
// Whatever happens after the first touch (a failed step, a stop by the user, an error of our own),
// every fault that was touched is undone and proven before run_scenario() returns, or its keeper
// goes on with it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <stop_token>
#include <string>

#include "harness/execution/inject/world.h"
#include "harness/execution/run/progress.h"
#include "harness/execution/run/recovery/emergency.h"
#include "harness/execution/run/rehearser.h"
#include "harness/execution/suite/price.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

inline constexpr Nanos kDeadManDefault = std::chrono::seconds(60);
inline constexpr Nanos kDeadManMin = std::chrono::seconds(20);  // four heartbeats on a slow node
inline constexpr Nanos kDeadManMax = std::chrono::minutes(10);

class NodeSet;
struct PreflightResult;

struct RunOptions {
  const World* world = &real_world();
  std::uint64_t seed = 0;
  std::filesystem::path runs_root = "runs";
  std::filesystem::path program = {};  // this binary, for the keeper
  // Without a heartbeat for this long the dead-men, here and on the nodes, undo the faults.
  Nanos dead_man = kDeadManDefault;
  bool dry_run = false;
  bool cuts_power_on_copy = false;                  // in a rehearsal; an unattended one always does
  bool is_unattended = false;                       // nobody watches the run, as in a nightly run
  std::shared_ptr<const Rehearser> rehearser = {};  // required by the fault drbd.rehearse
  // Number of requests to undo the active faults now and continue the scenario. Requests made while
  // no fault is active are dropped. Unset: no requests possible.
  std::function<std::uint64_t()> undo_requests = {};
  std::optional<Nanos> outage_left = {};  // of a night's budget; see outage_budget()
  EarlierRuns earlier = {};               // for the price
  // Called as soon as the run knows that users are not served and it cannot help it.
  TellOwner on_emergency = {};
  Language language = Language::english;  // in which the keeper tells the owner
  Adviser advise = no_first_aid;
  // A guard from a higher layer, asked after the preflight's own.
  std::function<Status(const NodeSet&, const Scenario&, const PreflightResult&,
                       const std::stop_token&)>
      last_guard = {};
};

struct RunOutcome {
  std::filesystem::path folder;  // empty after a dry run
  std::string plan_text;         // dry run only
  bool interrupted = false;      // by the user; everything is undone
};

// An Error means that nothing was touched (preflight refused, no run folder ...).
// Errc::busy: another run is in progress, from this machine or another.
Result<RunOutcome> run_scenario(const Cluster& cluster, const Scenario& scenario,
                                const RunOptions& options, Progress& progress,
                                const std::stop_token& stop);

}  // namespace ernstfall
