// trial_test: which answers count as given while a fault was in effect.
#include "harness/analysis/suite/trial.h"

#include <gtest/gtest.h>

#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

constexpr TimeNs seconds_ns(int seconds) {
  return seconds * kNsPerSecond;
}

// An answer a second for a minute, bad from second 20 until just before second 40.
History a_minute() {
  History history;
  history.sources.push_back({0, "http.get", "http.get", "", kNsPerSecond, kNsPerSecond});
  for (int second = 0; second < 60; ++second) {
    Sample sample;
    sample.scheduled = sample.started = seconds_ns(second);
    sample.ended = sample.started + 5 * kNsPerMs;
    sample.outcome = second >= 20 && second < 40 ? Outcome::failed : Outcome::ok;
    history.samples.push_back(sample);
  }
  return history;
}

RunReport with_fault() {
  RunReport report;
  FaultResult fault;
  fault.effect_at = seconds_ns(10);  // begins to be made
  fault.confirmed_at = seconds_ns(20);
  fault.undo_begin_at = seconds_ns(39);
  fault.undone_at = seconds_ns(55);
  report.faults.push_back(fault);
  return report;
}

TEST(AnswersDuringFault, CountFromWhenItWasSeenUntilItsUndoBegins) {
  const AnswersDuringFault answers = answers_during_fault(with_fault(), a_minute());
  EXPECT_EQ(answers.bad, 20U);
  EXPECT_EQ(answers.good, 0U) << "what is answered while a fault is made or taken away";
  EXPECT_DOUBLE_EQ(answers.error_rate_percent().value(), 100);
  EXPECT_FALSE(answers.answered);
  EXPECT_FALSE(answers.p99_ms);
}

TEST(AnswersDuringFault, WithoutThoseMomentsByTheOthers) {
  RunReport report = with_fault();
  report.faults[0].confirmed_at.reset();
  report.faults[0].undo_begin_at.reset();
  const AnswersDuringFault answers = answers_during_fault(report, a_minute());
  EXPECT_EQ(answers.bad, 20U);
  EXPECT_EQ(answers.good, 26U);
  EXPECT_TRUE(answers.answered);
}

// The check `latency`, the first screen and a threshold all mean the same.
TEST(AnswersDuringFault, LatencyIsThatOfTheReport) {
  RunReport report = with_fault();
  for (const double ms : {5.0, 40.0, 7.0}) {
    ProbeLatency& probe = report.latencies.emplace_back();
    probe.during.answers = 20;
    probe.during.p50 = probe.during.p99 = Latency::Value{ms, ms};
  }
  EXPECT_DOUBLE_EQ(answers_during_fault(report, a_minute()).p99_ms.value(), 40);
  report.verdict = RunVerdict::pass;
  report.faults[0].outcome = FaultOutcome::held;
  report.faults[0].undo_begin_at = seconds_ns(50);
  Threshold threshold;
  threshold.latency = std::chrono::milliseconds(39);
  EXPECT_EQ(judge_trial(row_of(report, a_minute()), &threshold).outcome, TrialOutcome::broke);
  threshold.latency = std::chrono::milliseconds(41);
  EXPECT_EQ(judge_trial(row_of(report, a_minute()), &threshold).outcome, TrialOutcome::held);
  for (ProbeLatency& probe : report.latencies) {
    probe.during = {};
    probe.during.answers = 2;
  }
  EXPECT_EQ(judge_trial(row_of(report, a_minute()), &threshold).outcome, TrialOutcome::unclear);
}

TEST(Trial, ALevelThatFailedBeforeTheNodeUndidItHasBroken) {
  RunReport report = with_fault();
  report.aborted = {Msg::rec_may_have_ended, {std::string("prod: the timer is not active")}};
  report.checks = {{"household", Verdict::fail, "HTTP 504", {}}};
  const Threshold threshold;
  const auto outcome = [&threshold](const RunReport& run) {
    return judge_trial(row_of(run, a_minute()), &threshold).outcome;
  };
  EXPECT_EQ(outcome(report), TrialOutcome::broke);

  RunReport passed = report;
  passed.checks[0].verdict = Verdict::pass;
  EXPECT_EQ(outcome(passed), TrialOutcome::unclear) << "the whole fault might have broken it";
  RunReport blind = report;
  blind.checks.push_back({"observer", Verdict::unknown, "its own line was down", {}});
  EXPECT_EQ(outcome(blind), TrialOutcome::unclear);
  RunReport unconfirmed = report;
  unconfirmed.faults[0].confirmed_at.reset();
  EXPECT_EQ(outcome(unconfirmed), TrialOutcome::unclear);
}

TEST(AnswersDuringFault, AFaultThatIsNotKnownToHaveEndedHasNone) {
  RunReport report = with_fault();
  report.faults[0].undo_begin_at.reset();
  report.faults[0].undone_at.reset();
  EXPECT_FALSE(answers_during_fault(report, a_minute()).error_rate_percent());
}

}  // namespace
}  // namespace ernstfall
