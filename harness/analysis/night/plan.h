// plan: the order of a night's scenarios: oldest proof first.
//
//   always first      the rehearsal, which no budget counts
//   without a budget  every scenario with the tag `nightly`
//   with one          all scenarios in turn, as many a night as fit into it
//   either way        `nights.scenarios` can choose others (choice.h)
//
// A turn's cost is what windows and budgets reserve: the worst of the scenario's latest runs, or what
// its file allows if it never ran. What is announced is its `Estimate`. Threshold searches are not
// part of a night.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/night/choice.h"
#include "harness/analysis/table/summary.h"
#include "harness/execution/faults/fault.h"
#include "harness/execution/suite/price.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/lang/named.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

inline constexpr const char* kNightRehearsal = "rehearsal";  // the scenario's name
inline bool is_night_rehearsal(const Scenario& scenario) {
  return scenario.name == kNightRehearsal && is_rehearsal(scenario);
}

// The limits of one night.
struct NightBudget {
  std::optional<Nanos> time;
  std::optional<Nanos> outage;  // users cut off, all runs together

  bool is_set() const { return time || outage; }
};
struct NightCost {
  Nanos time{};
  Nanos outage{};
};

// Why a scenario did not run.
enum class NotRun {
  over_budget,   // time or outage budget: deferred to another night
  never_fits,    // it alone is over the budget
  not_due,       // the cluster file allows no faults tonight
  no_standby,    // the rehearsal found that the standby could not take over
  window,        // it would not have ended within the hours that the cluster file allows
  stopped,       // by the user
  busy,          // another run was in progress
  unwell,        // the cluster was not fit for a test
  postponed,     // the service was in maintenance mode, or a node was changing packages
  unreachable,   // no node could be reached: the network in between, or all of them
  locked_out,    // a node or the service turns this machine away, or refuses its login
  killed,        // the nightly run was killed, or crashed
  left_dirty,    // a run before it left something on a node
  not_possible,  // not on this cluster
  not_begun      // Ernstfall itself failed
};
NameTable<NotRun> enum_names(NotRun reason);

struct NightTurn {
  const Scenario* scenario = nullptr;
  NightCost cost;
  bool measured = false;   // from its runs
  std::string last_proof;  // when, as it is today (select.h); empty: never

  bool rehearses() const { return is_night_rehearsal(*scenario); }
};

// Pure. `past`: runs of this cluster, the oldest first.
// Estimates a scenario's cost; leaves `last_proof` empty.
NightTurn turn_of(const Scenario& scenario, const std::vector<RunSummary>& past);
std::vector<NightTurn> night_turns(const std::vector<Scenario>& scenarios,
                                   const std::vector<RunSummary>& past, const NightBudget& budget,
                                   const NightChoice& choice = {});
// Makes room for the resync that `price` foresees.
NightTurn with_resync(NightTurn turn, const Price& price);
// Whether it can run now, after `spent`; `open_for`: time left in the cluster's window, if any.
std::optional<NotRun> why_not_now(const NightTurn& turn, const NightBudget& budget,
                                  const NightCost& spent, const std::optional<Nanos>& open_for);
// Until each of them has had its turn.
int nights_for_all(const std::vector<NightTurn>& turns, const NightBudget& budget);

}  // namespace ernstfall
