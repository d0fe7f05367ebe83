// trial: a run, judged as one trial of a suite.
#include "harness/analysis/suite/trial.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

Text why_violated(const RunRow& run) {
  for (const CheckResult& check : run.checks)
    if (check.verdict == Verdict::fail) return labelled(check.name, check.message);
  return run.why;
}

// A node that a level overwhelms misses the heartbeat and undoes the fault by itself. What failed
// under the shortened fault would have failed under the whole one.
bool broke_before_dead_man(const RunRow& run) {
  return run.aborted.id == Msg::rec_may_have_ended && run.blind.empty() &&
         run.verdict == RunVerdict::inconclusive &&
         std::ranges::all_of(run.faults,
                             [](const FaultResult& one) { return one.confirmed_at.has_value(); }) &&
         contains(run.checks, &CheckResult::verdict, Verdict::fail);
}

// Beyond what the threshold allows; held: within its limits.
Trial judge_limits(const RunRow& run, const Threshold& threshold) {
  const AnswersDuringFault& answers = run.answers;
  const auto rate = answers.error_rate_percent();
  if (threshold.error_rate_percent && rate && *rate > *threshold.error_rate_percent)
    return {TrialOutcome::broke,
            {Msg::tr_bad_answers,
             {NumberValue{*rate, 1}, plain_number(answers.good + answers.bad),
              short_number(*threshold.error_rate_percent)}}};
  if (threshold.latency && !answers.answered && answers.bad > 0)
    return {TrialOutcome::broke, Msg::tr_no_good};
  if ((threshold.error_rate_percent || threshold.latency) && !rate)
    return {TrialOutcome::unclear, Msg::tr_nobody_asked};
  if (!threshold.latency) return {TrialOutcome::held};
  const CheckResult latency =
      judge_latency(run.latencies, &ProbeLatency::during, *threshold.latency);
  if (latency.verdict == Verdict::fail)
    return {TrialOutcome::broke,
            {Msg::tr_slow, {inner(latency.message), duration_value(*threshold.latency)}}};
  if (latency.verdict == Verdict::unknown)
    return {TrialOutcome::unclear, {Msg::tr_latency_open, {inner(latency.message)}}};
  return {TrialOutcome::held};
}

}  // namespace

Trial judge_trial(const RunRow& run, const Threshold* threshold) {
  const bool has_failed =
      run.verdict == RunVerdict::violated || (threshold != nullptr && broke_before_dead_man(run));
  if (has_failed && run.aborted.id != Msg::rec_stopped_by_user && !run.is_cut)
    return {TrialOutcome::broke, why_violated(run)};
  if (!run.counts) return {TrialOutcome::unclear, run.why_not};
  return threshold == nullptr ? Trial{TrialOutcome::held} : judge_limits(run, *threshold);
}

}  // namespace ernstfall
