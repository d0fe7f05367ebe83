// healing: what the parts of one `heal` share.
#pragma once

#include "harness/execution/inject/journal.h"
#include "harness/execution/run/recovery/heal.h"
#include "harness/execution/run/recovery/redundancy.h"
#include "harness/execution/run/recovery/service_care.h"

namespace ernstfall {

struct Healing {
  NodeSet& nodes;
  const HealOptions& options;
  const std::stop_token& stop;
  HealReport report = {};
  CareSoFar care = {};         // in this round and earlier ones
  bool is_repeating = false;   // this is not the first round
  bool awaits_return = false;  // of a node or a link, without which users cannot be served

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
  void note(Journal& journal, Record kind, nlohmann::json fields) const;
  void mark_clean(const UndoEntry& entry, Journal& journal) const;
  // For a cluster of which no journal tells what was done to it.
  void switch_all_on();
  void sweep_all();
  Redundancy wait_for_redundancy(RedundancyWait wait = {});
};

// For everybody but the owner's own `heal`.
inline bool has_tries_left(const UndoEntry& failback) {
  constexpr int kUnattendedTriesMax = 3;
  return failback.tries < kUnattendedTriesMax;
}

// Once a run's faults are undone: redundancy, the failback, the service, and the comparison.
void finish_recovery(Healing& healer, JournalState& state, Journal& journal);
// Only the service, for a run that still has a fault in effect.
void look_after_users(Healing& healer, JournalState& state, Journal& journal);

}  // namespace ernstfall
