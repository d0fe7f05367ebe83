// healing: what the parts of one `heal` share.
#pragma once

#include "harness/execution/inject/journal.h"
#include "harness/execution/run/recovery/heal.h"
#include "harness/execution/run/recovery/redundancy.h"

namespace ernstfall {

struct Healing {
  NodeSet& nodes;
  const HealOptions& options;
  const std::stop_token& stop;
  HealReport report = {};
  bool has_repaired = false;    // in this round or an earlier one
  bool is_repeating = false;    // this is not the first round
  std::string unrecorded = {};  // why the journal takes no records; the work goes on

  void say(const std::string& text) const { options.say(text); }
  void done(const std::string& text) {
    say(text);
    report.done.push_back(text);
  }
  void problem(const std::string& text) {
    say("PROBLEM: " + text);
    report.problems.push_back(text);
  }
  bool may_wait() const;  // for a long resync, or to begin a failback
  void record(Journal& journal, std::string_view kind, nlohmann::json fields);
  void mark_clean(const UndoEntry& entry, Journal& journal);
  // For a cluster of which no journal tells what was done to it.
  void switch_all_on();
  void sweep_all();
  Redundancy wait_for_redundancy(RedundancyWait wait = {});
};

// The failback was tried, and one of its steps failed.
bool has_failed(const UndoEntry& failback);
// For everybody but the owner's own `heal`.
inline bool has_tries_left(const UndoEntry& failback) {
  constexpr int kUnattendedTriesMax = 3;
  return failback.tries < kUnattendedTriesMax;
}

// Once a run's faults are undone: redundancy, the failback, the service, and the comparison.
void finish_recovery(Healing& healer, JournalState& state, Journal& journal);

}  // namespace ernstfall
