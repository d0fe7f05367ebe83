// latency_test: a service that gets slow without failing is found, one that stays fast is not, and
// what only this machine was late with accuses nobody.
#include "harness/analysis/verdict/latency.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/mocks/synthetic_run.h"

namespace ernstfall {
namespace {

using mocks::HistoryBuilder;
using mocks::seconds_ns;
using testing::HasSubstr;
using testing::SizeIs;

// Good answers in ms by the time of the question, five a second: baseline until 10 s, the fault from
// 11 s to 31 s, then 4 s more.
struct Planted {
  double before_ms = 20;
  double during_ms = 20;
  double after_ms = 20;
  double down_from_s = 0;  // nobody is answered
  double down_until_s = 0;
  double late_ms = 0;  // this machine sends each question of the fault so late
  double rate_hz = 5;
};

void ask(HistoryBuilder& out, const std::string& kind, const Planted& p) {
  const SourceId id = out.source(kind, "", p.rate_hz, 2);
  for (double at = 0.01; at < 35; at += 1 / p.rate_hz) {
    const bool during = at >= 11 && at < 31;
    const double took_ms = at < 11 ? p.before_ms : during ? p.during_ms : p.after_ms;
    const double late_ms = during ? p.late_ms : 0;
    const bool down = at >= p.down_from_s && at < p.down_until_s;
    const TimeNs started = seconds_ns(at + late_ms / 1000);
    out.history.samples.push_back({id, seconds_ns(at), started,
                                   started + seconds_ns(took_ms / 1000),
                                   down ? Outcome::failed : Outcome::ok, down ? 503 : 200, ""});
  }
}

History with_fault(HistoryBuilder out) {
  const std::string what = R"({"fault":"net.delay","node":"mirror","index":0)";
  out.run_event(10, kinds::kBaseline, R"({"ok":true,"since_ns":0,"why":""})");
  out.run_event(10.5, kinds::kFaultIntended, what + "}");
  out.run_event(11, kinds::kFaultConfirmed, what + R"(,"by":"test","effect_from_ns":10600000000})");
  out.run_event(30.9, kinds::kFaultUndoBegin, what + "}");
  out.run_event(31, kinds::kFaultUndone, what + R"(,"by":"test"})");
  out.run_event(35, kinds::kPhase, R"({"phase":"verify"})");
  return out.finish();
}

History planted_history(const Planted& planted) {
  HistoryBuilder out;
  ask(out, "webdav.write", planted);
  return with_fault(std::move(out));
}

Scenario scenario_with_limit() {
  Scenario scenario = mocks::kill_prod_scenario(false);
  scenario.stable = std::chrono::seconds(1);
  scenario.expect.latency_max = std::chrono::milliseconds(100);
  return scenario;
}

ProbeLatency measure_latency_of(const Planted& planted) {
  const History history = planted_history(planted);
  const auto all = measure_latency(history, scenario_with_limit(), read_facts(history));
  EXPECT_THAT(all, SizeIs(1));
  return all.at(0);
}

CheckResult check_latency(const Planted& planted) {
  const History history = planted_history(planted);
  return run_check(kLatency, {history, mocks::two_node_cluster(), scenario_with_limit()});
}

TEST(Latency, IsThatOfEachPartOfTheRun) {
  const ProbeLatency latency =
      measure_latency_of({.before_ms = 20, .during_ms = 60, .after_ms = 25});
  EXPECT_EQ(latency.probe, "webdav.write");
  EXPECT_NEAR(latency.before.p50.value().ms, 20, 1e-3);
  EXPECT_NEAR(latency.during.p50.value().ms, 60, 1e-3);
  EXPECT_NEAR(latency.during.p99.value().ms, 60, 1e-3);
  EXPECT_NEAR(latency.after.p50.value().ms, 25, 1e-3);
  EXPECT_EQ(latency.before.answers, 50U);
  EXPECT_EQ(latency.during.answers, 100U);
  EXPECT_EQ(latency.after.answers, 20U);
  EXPECT_EQ(latency.during.p50->lower_ms, latency.during.p50->ms) << "we were never late";
}

TEST(Latency, AServiceThatGetsSlowWithoutFailingIsFound) {
  const CheckResult slow = check_latency({.during_ms = 150});
  EXPECT_EQ(slow.verdict, Verdict::fail);
  EXPECT_EQ(slow.message, "webdav.write p99 150 ms (limit 100 ms)");
  ASSERT_THAT(slow.evidence, SizeIs(1));
  EXPECT_EQ(check_latency({.after_ms = 150}).verdict, Verdict::fail) << "it did not recover";
}

TEST(Latency, AServiceThatStaysFastPasses) {
  EXPECT_EQ(check_latency({}).verdict, Verdict::pass);
  EXPECT_EQ(check_latency({.before_ms = 300}).verdict, Verdict::pass) << "nothing disturbed it yet";
}

TEST(Latency, TheHarnessOwnDelayIsNotServiceLatency) {
  const CheckResult late = check_latency({.late_ms = 150});
  EXPECT_EQ(late.verdict, Verdict::unknown);
  EXPECT_THAT(late.message.english(), HasSubstr("only 20 ms without Ernstfall's own lag"));
  EXPECT_EQ(check_latency({.during_ms = 150, .late_ms = 20}).verdict, Verdict::fail);
}

// A question that was sent in time waits as well when we sleep before we look at its answer.
TEST(Latency, AStallAccusesNoAnswerThatWasUnderWay) {
  HistoryBuilder out;
  ask(out, "http.get", {});
  const SourceId id = out.source("webdav.write", "", 5, 2);
  for (double at = 0; at < 35; at += 0.2) {
    const bool stalled = at >= 20 && at < 21;
    const TimeNs ended = stalled ? seconds_ns(21.2) : seconds_ns(at + 0.02);
    out.history.samples.push_back(
        {id, seconds_ns(at), seconds_ns(at), ended, Outcome::ok, 201, ""});
  }
  const SourceId get = out.source("http.get");
  for (Sample& sample : out.history.samples)
    if (sample.source == get && sample.scheduled >= seconds_ns(20) &&
        sample.scheduled < seconds_ns(21))
      sample.started = seconds_ns(21.2), sample.ended = seconds_ns(21.22);
  const History history = with_fault(std::move(out));
  const CheckResult result =
      run_check(kLatency, {history, mocks::two_node_cluster(), scenario_with_limit()});
  EXPECT_EQ(result.verdict, Verdict::unknown) << result.message;
}

TEST(Latency, AnOutageDoesNotCountAsLatency) {
  const Planted down{.down_from_s = 10.9, .down_until_s = 31.5};
  const ProbeLatency latency = measure_latency_of(down);
  EXPECT_EQ(latency.during.answers, 0U);
  EXPECT_FALSE(latency.during.p50);
  EXPECT_EQ(latency.during.problem, "no good answer");
  EXPECT_TRUE(latency.after.p50) << "from when it was stable again";
  EXPECT_EQ(check_latency(down).verdict, Verdict::unknown);
}

TEST(Latency, FewAnswersProveAServiceSlowAndNeverFast) {
  const double rate_hz = 0.25;
  const ProbeLatency few = measure_latency_of({.rate_hz = rate_hz});
  EXPECT_FALSE(few.during.p50);
  EXPECT_EQ(few.during.problem, "good answers: 5, needed: 10");
  EXPECT_EQ(check_latency({.rate_hz = rate_hz}).verdict, Verdict::unknown);
  EXPECT_EQ(check_latency({.during_ms = 900, .rate_hz = rate_hz}).verdict, Verdict::fail);
}

TEST(Latency, APageAndAWriteAreNotMixed) {
  HistoryBuilder out;
  ask(out, "http.get", {.before_ms = 5, .during_ms = 5});
  ask(out, "webdav.write", {.during_ms = 150});
  ask(out, "webdav.read", {.rate_hz = 0.25});
  const History history = with_fault(std::move(out));
  const auto all = measure_latency(history, scenario_with_limit(), read_facts(history));
  ASSERT_THAT(all, SizeIs(3));
  EXPECT_EQ(all[0].probe, "webdav.write");
  EXPECT_NEAR(all[0].during.p50.value().ms, 150, 1e-3);
  EXPECT_NEAR(all[2].during.p50.value().ms, 5, 1e-3);
  const CheckResult judged =
      judge_latency(all, &ProbeLatency::during, std::chrono::milliseconds(200));
  EXPECT_EQ(judged.verdict, Verdict::pass) << "one that is seldom asked leaves it known";
  EXPECT_THAT(judged.message.english(), HasSubstr("webdav.read good answers: 5"));
}

TEST(Latency, WithoutAFaultNothingIsSaidOfOne) {
  HistoryBuilder out;
  ask(out, "webdav.write", {});
  const History history = out.finish();
  const auto all = measure_latency(history, scenario_with_limit(), read_facts(history));
  ASSERT_THAT(all, SizeIs(1));
  EXPECT_TRUE(all[0].before.p50);
  EXPECT_EQ(all[0].during.problem, "nothing was injected");
}

}  // namespace
}  // namespace ernstfall
