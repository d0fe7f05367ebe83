// rehearsals: replaces a report's headline and advice by those of its rehearsal or trial.
#include <algorithm>

#include "harness/analysis/run/advice.h"
#include "harness/analysis/run/stages.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// A good rehearsal or trial must not be the only reason beside a verdict that is no pass.
void add_other_causes(RunReport& report) {
  const auto is_own = [](const CheckResult& check) {
    return check.name == kRehearsal.name || check.name == kUpgradeTrial.name;
  };
  const bool own_passed = std::ranges::any_of(report.checks, [&](const CheckResult& check) {
    return is_own(check) && check.verdict == Verdict::pass;
  });
  for (const CheckResult& check : report.checks) {
    if (is_own(check) || check.verdict == Verdict::pass) continue;
    if (check.verdict != Verdict::fail && !own_passed) continue;
    report.why = report.trial
                     ? sentences(report.why, labelled(Msg::heading_also_found, check.message))
                     : clauses(report.why, check.message);
  }
}

}  // namespace

void take_rehearsals(RunReport& report, const CheckContext& run, const AssembleInput& input) {
  if (is_upgrade_trial(input.scenario))
    report.trial = judge_trial(input.history, run.facts, input.scenario.faults.front());
  else
    report.rehearsals = judge_rehearsals(input.history, run.facts, run.drbd);
  if (!report.is_rehearsal()) return;
  if (report.cluster_class != ClusterClass::unsafe) report.cluster_class = ClusterClass::unknown;
  report.phases.clear();
  report.predictions.clear();
  drop_advice(report);
  report.not_measured = {report.trial ? Msg::try_limits : Msg::reh_limits};
  report.why = report.trial ? report.trial->summary : Text();
  for (RehearsalResult& one : report.rehearsals) {
    report.why = clauses(report.why, one.summary);
    predict_failover(one, input);
    if (one.predicted_by.id == Msg::reh_blocked) {
      report.why = clauses(report.why, one.predicted_by);
      add_once(report.next_steps, Text(Msg::reh_fix_path));
    }
    for (const RehearsalResult::Step& step : one.steps)
      if (!step.advice.empty()) add_once(report.next_steps, step.advice);
  }
  add_other_causes(report);
  report.why = clauses(report.spoiled, report.why);
}

}  // namespace ernstfall
