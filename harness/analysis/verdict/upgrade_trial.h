// upgrade_trial: whether an upgrade may go ahead, from the steps that its trial recorded. Pure.
#pragma once

#include <map>

#include "harness/analysis/verdict/rehearsal.h"

namespace ernstfall {

struct TrialResult {
  std::string node;
  Verdict verdict = Verdict::unknown;
  Text summary;
  std::string image;                         // the new one, by digest; empty for a unit
  std::vector<RehearsalResult::Step> steps;  // up to the first that did not pass
  std::optional<double> downtime_ms;         // only if it may go ahead
  std::optional<double> migration_ms;        // after the start
  Verdict rollback = Verdict::unknown;
  std::optional<Verdict> power_cuts;  // none: the trial did not come to them
  bool all_users = false;
  std::map<std::string, std::int64_t> counts;  // of files, users and losses
  std::vector<std::string> not_tried;          // fields of the new pod
  std::vector<Text> notes;                     // what to raise, and what it did not see
};

TrialResult judge_trial(const History& history, const RunFacts& facts, const FaultStep& step);
Text passed_trial_text(const TrialResult& trial, const Text& downtime);
// What a trial that has passed has not shown, for those who read only the headline.
std::vector<Text> trial_caveats(const TrialResult& trial);

}  // namespace ernstfall
