// trial: a run's report, judged as one trial of a suite.
#include "harness/analysis/suite/trial.h"

#include <algorithm>

#include "harness/analysis/archive/runs.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

struct Window {
  TimeNs begin = 0;
  TimeNs end = 0;
};

// Excludes apply and undo: on a slow node they take as long as the hold, and answers under a
// partial fault would dilute those that count.
std::optional<Window> effect_of(const RunReport& report) {
  std::optional<Window> window;
  for (const FaultResult& fault : report.faults) {
    const auto begin = fault.confirmed_at ? fault.confirmed_at : fault.effect_at;
    const auto end = fault.undo_begin_at ? fault.undo_begin_at : fault.undone_at;
    if (!begin || !end) continue;
    if (!window) window = Window{*begin, *end};
    window->begin = std::min(window->begin, *begin);
    window->end = std::max(window->end, *end);
  }
  return window;
}

Text why_violated(const RunReport& report) {
  for (const CheckResult& check : report.checks)
    if (check.verdict == Verdict::fail) return labelled(check.name, check.message);
  return report.why;
}

// A node that a level overwhelms misses the heartbeat and undoes the fault by itself. What failed
// under the shortened fault would have failed under the whole one.
bool broke_before_dead_man(const RunReport& report) {
  return report.aborted.id == Msg::rec_may_have_ended && !was_blind_in_fault(report) &&
         report.verdict == RunVerdict::inconclusive &&
         std::ranges::all_of(report.faults,
                             [](const FaultResult& one) { return one.confirmed_at.has_value(); }) &&
         contains(report.checks, &CheckResult::verdict, Verdict::fail);
}

// Beyond what the threshold allows; held: within its limits.
Trial judge_limits(const RunReport& report, const AnswersDuringFault& answers,
                   const Threshold& threshold) {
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
      judge_latency(report.latencies, &ProbeLatency::during, *threshold.latency);
  if (latency.verdict == Verdict::fail)
    return {TrialOutcome::broke,
            {Msg::tr_slow, {inner(latency.message), duration_value(*threshold.latency)}}};
  if (latency.verdict == Verdict::unknown)
    return {TrialOutcome::unclear, {Msg::tr_latency_open, {inner(latency.message)}}};
  return {TrialOutcome::held};
}

}  // namespace

std::optional<double> AnswersDuringFault::error_rate_percent() const {
  if (good + bad == 0) return std::nullopt;
  return 100 * static_cast<double>(bad) / static_cast<double>(good + bad);
}

AnswersDuringFault answers_during_fault(const RunReport& report, const History& history) {
  AnswersDuringFault answers;
  const auto window = effect_of(report);
  for (const ProbeLatency& probe : report.latencies)
    if (const auto& p99 = probe.during.p99)
      answers.p99_ms = std::max(answers.p99_ms.value_or(0), p99->ms);
  if (!window) return answers;
  const auto by_source = samples_by_source(history);
  for (const Source& source : history.sources) {
    if (service_rank(source) == 0) continue;
    for (const auto& [sample, outcome] : slots_in_order(by_source[source.id])) {
      if (outcome == Outcome::missed) continue;
      if (sample->scheduled < window->begin || sample->scheduled > window->end) continue;
      ++(is_available(outcome) ? answers.good : answers.bad);
      answers.answered = answers.answered || is_available(sample->outcome);
    }
  }
  return answers;
}

Trial judge_trial(const RunReport& report, const History& history, const Threshold* threshold) {
  Trial trial;
  trial.answers = answers_during_fault(report, history);
  const bool by_user = report.aborted.id == Msg::rec_stopped_by_user;
  const bool has_failed = report.verdict == RunVerdict::violated ||
                          (threshold != nullptr && broke_before_dead_man(report));
  if (has_failed && !by_user && !report.history_truncated) {
    trial.outcome = TrialOutcome::broke;
    trial.why = why_violated(report);
    return trial;
  }
  StoredRun run;
  run.report = report;
  if (const auto out = left_out(run)) {
    trial.why = out->why;
    return trial;
  }
  trial.outcome = TrialOutcome::held;
  if (threshold == nullptr) return trial;
  const Trial judged = judge_limits(report, trial.answers, *threshold);
  trial.outcome = judged.outcome;
  trial.why = judged.why;
  return trial;
}

}  // namespace ernstfall
