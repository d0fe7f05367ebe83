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

  void say(const std::string& text) const { options.say(text); }
  void done(const std::string& text) {
    say(text);
    report.done.push_back(text);
  }
  void problem(const std::string& text) {
    say("PROBLEM: " + text);
    report.problems.push_back(text);
  }
  bool mark_clean(const UndoEntry& entry, Journal& journal);
  Redundancy wait_for_redundancy(RedundancyWait wait = {});
};

// Once a run's faults are undone: redundancy, the failback, the service, and the comparison.
void finish_recovery(Healing& healer, const std::filesystem::path& run_folder, JournalState& state,
                     Journal& journal);

}  // namespace ernstfall
