// rto_test: the interval must contain the truth, and be as narrow as the probe rate allows.
#include "harness/analysis/verdict/rto.h"

#include <gtest/gtest.h>

#include <cmath>

#include "harness/analysis/verdict/check.h"
#include "probes/between_slots.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall {
namespace {

using mocks::HistoryBuilder;
using mocks::seconds_ns;

Scenario scenario_with(double stable_s, std::optional<double> max_s = std::nullopt) {
  Scenario scenario = mocks::kill_prod_scenario(false);
  scenario.stable = Nanos(seconds_ns(stable_s));
  scenario.expect.rto_max.reset();
  if (max_s) scenario.expect.rto_max = Nanos(seconds_ns(*max_s));
  return scenario;
}

// A server that is away in [down, up): a request is answered when the server is there at the moment
// in which it is handled, `service` after it was sent; otherwise it is refused `refusal` after it
// was sent.
struct Server {
  double down = 10;
  double up = 13;
  double service_s = 0.004;
  double refusal_s = 0.0003;
  bool hangs = false;  // no refusal: the request runs into the timeout
};

void probe_server(HistoryBuilder& out, SourceId id, const Server& server, double rate_hz,
                  double phase, double end_s) {
  for (int i = 0; i / rate_hz + phase < end_s; ++i) {
    const double at = i / rate_hz + phase;
    const double handled = at + server.service_s / 2;
    const TimeNs when = seconds_ns(at);
    if (handled < server.down || handled >= server.up)
      out.sample(id, when, seconds_ns(server.service_s), Outcome::ok, 200);
    else
      out.sample(id, when, seconds_ns(server.hangs ? 2.0 : server.refusal_s), Outcome::failed);
  }
}

void add_fault(HistoryBuilder& out, double effect_s, double undone_s) {
  const std::string what = R"({"fault":"node.power-off","node":"prod","index":0)";
  out.run_event(effect_s - 0.01, kinds::kFaultIntended, what + "}");
  out.run_event(
      effect_s + 0.1, kinds::kFaultConfirmed,
      what + R"(,"by":"test","effect_from_ns":)" + std::to_string(seconds_ns(effect_s)) + "}");
  out.run_event(undone_s - 0.1, kinds::kFaultUndoBegin, what + "}");
  out.run_event(undone_s, kinds::kFaultUndone, what + R"(,"by":"test"})");
}

RtoMeasurement measure(const History& history, const Scenario& scenario) {
  return measure_outages(history, scenario, read_facts(history)).longest();
}

class ExactOutage : public testing::TestWithParam<std::tuple<double, double, bool>> {};

TEST_P(ExactOutage, IntervalContainsThreeSecondsAndIsNarrow) {
  const auto [rate_hz, phase_share, hangs] = GetParam();
  HistoryBuilder out;
  const SourceId id = out.source("http.get", "", rate_hz, 2);
  Server server;
  server.hangs = hangs;
  probe_server(out, id, server, rate_hz, phase_share / rate_hz, 25);
  add_fault(out, 9.98, 13);
  const History history = out.finish();
  const RtoMeasurement rto = measure(history, scenario_with(5));
  ASSERT_EQ(rto.problem, "");
  ASSERT_TRUE(rto.lower_ms && rto.upper_ms);
  EXPECT_LE(*rto.lower_ms, 3000.0);
  EXPECT_GE(*rto.upper_ms, 3000.0);
  EXPECT_LE(*rto.upper_ms - *rto.lower_ms, 2 * 1000 / rate_hz + 2 * 1000 * server.service_s + 1e-6);
}

INSTANTIATE_TEST_SUITE_P(RatesAndPhases, ExactOutage,
                         testing::Combine(testing::Values(10.0, 100.0),
                                          testing::Values(0.0, 0.001, 0.25, 0.5, 0.77, 0.999),
                                          testing::Bool()));

TEST(Rto, RequestInFlightWhenTheServerDiesDoesNotWidenTheBounds) {
  HistoryBuilder out;
  const SourceId id = out.source("http.get", "", 10, 2);
  for (int i = 0; i < 250; ++i) {
    const double at = i * 0.1;
    if (i == 100)  // sent at 10.000, the server dies at 10.002 and the client waits for its timeout
      out.sample(id, seconds_ns(at), seconds_ns(2), Outcome::timeout);
    else if (i > 100 && at < 13.002)
      out.sample(id, seconds_ns(at), seconds_ns(0.0003), Outcome::failed);
    else
      out.sample(id, seconds_ns(at), seconds_ns(0.004), Outcome::ok, 200);
  }
  add_fault(out, 10.001, 13.01);
  const History history = out.finish();
  const RtoMeasurement rto = measure(history, scenario_with(5));
  ASSERT_TRUE(rto.lower_ms && rto.upper_ms);
  EXPECT_LE(*rto.lower_ms, 3000.0);
  EXPECT_GE(*rto.upper_ms, 3000.0);
  EXPECT_LE(*rto.upper_ms - *rto.lower_ms, 210.0);
}

TEST(Rto, RequestSentWhileDownThatSucceedsAfterARetryIsNoEarlyRecovery) {
  HistoryBuilder out;
  const SourceId id = out.source("http.get", "", 10, 5);
  for (int i = 0; i < 250; ++i) {
    const double at = i * 0.1;
    if (i == 120)  // sent at 12.0; the retried SYN gets through at 13.1
      out.sample(id, seconds_ns(at), seconds_ns(1.1), Outcome::ok, 200);
    else if (at >= 10 && at < 13)
      out.sample(id, seconds_ns(at), seconds_ns(0.0003), Outcome::failed);
    else
      out.sample(id, seconds_ns(at), seconds_ns(0.004), Outcome::ok, 200);
  }
  add_fault(out, 9.99, 13);
  const History history = out.finish();
  const RtoMeasurement rto = measure(history, scenario_with(5));
  ASSERT_TRUE(rto.outage && rto.outage->ended_by);
  EXPECT_EQ(rto.outage->ended_after, seconds_ns(12.9));
  EXPECT_GE(*rto.upper_ms, 3000.0);
  EXPECT_LE(*rto.lower_ms, 3000.0);
}

TEST(Rto, MissedSlotsWidenTheInterval) {
  HistoryBuilder out;
  const SourceId id = out.source("http.get", "", 10, 2);
  for (int i = 0; i < 250; ++i) {
    const double at = i * 0.1;
    const bool missed = (at > 9.45 && at < 10.45) || (at > 12.75 && at < 13.45);
    if (missed)
      out.sample(id, seconds_ns(at), 0, Outcome::missed);
    else if (at >= 10 && at < 13)
      out.sample(id, seconds_ns(at), seconds_ns(0.0003), Outcome::failed);
    else
      out.sample(id, seconds_ns(at), seconds_ns(0.004), Outcome::ok, 200);
  }
  add_fault(out, 9.0, 13);
  const RtoMeasurement rto = measure(out.finish(), scenario_with(5));
  ASSERT_TRUE(rto.lower_ms && rto.upper_ms);
  EXPECT_NEAR(*rto.lower_ms, 2200, 10);  // 10.5 .. 12.7
  EXPECT_NEAR(*rto.upper_ms, 4104, 10);  // 9.4 .. 13.5 and its answer
}

TEST(Rto, ARehearsalAllowsSlowAnswersButNoOutageAndNoLongSilence) {
  Scenario scenario = scenario_with(5, 0);
  scenario.faults.front().fault = "drbd.rehearse";
  const auto verdict = [&](Outcome outcome, int slots, double next_took_s = 0.004) {
    HistoryBuilder out;
    const SourceId id = out.source("http.get", "", 10, 2);
    for (int i = 0; i < 250; ++i)
      out.sample(id, seconds_ns(i * 0.1), seconds_ns(i == 100 + slots ? next_took_s : 0.004),
                 i >= 100 && i < 100 + slots ? outcome : Outcome::ok);
    add_fault(out, 9, 15);
    return run_check(kRto, {out.finish(), mocks::two_node_cluster(), scenario}).verdict;
  };
  EXPECT_EQ(verdict(Outcome::held_back, 15), Verdict::pass);
  EXPECT_EQ(verdict(Outcome::held_back, 15, 1.5), Verdict::pass);
  EXPECT_EQ(verdict(Outcome::held_back, 40), Verdict::unknown);
  EXPECT_EQ(verdict(Outcome::failed, 3), Verdict::fail);
}

// Nobody asked, so nobody knows whether the service was back; and it was not for want of time.
TEST(Rto, WhatWasHeldBackProvesNothing) {
  HistoryBuilder out;
  const SourceId id = out.source("http.get", "", 10, 2);
  for (int i = 0; i < 250; ++i) {
    const double at = i * 0.1;
    if (at >= 10.95 && at < 13.95)
      out.sample(id, seconds_ns(at), 0, Outcome::held_back);
    else if (at >= 10 && at < 12)
      out.sample(id, seconds_ns(at), seconds_ns(2), Outcome::timeout);
    else
      out.sample(id, seconds_ns(at), seconds_ns(0.004), Outcome::ok, 200);
  }
  add_fault(out, 10, 13);
  const RtoMeasurement rto = measure(out.finish(), scenario_with(5));
  ASSERT_TRUE(rto.outage && rto.outage->ended_by);
  EXPECT_EQ(rto.outage->ended_after, seconds_ns(10.9));
  EXPECT_EQ(rto.outage->ended_by, seconds_ns(14.004));
}

TEST(Rto, NoOutageIsZeroAndMissedSlotsLeaveRoom) {
  for (const bool with_gap : {false, true}) {
    HistoryBuilder out;
    const SourceId id = out.source("http.get", "", 10, 2);
    for (int i = 0; i < 250; ++i)
      if (with_gap && i >= 120 && i < 130)
        out.sample(id, seconds_ns(i * 0.1), 0, Outcome::missed);
      else
        out.sample(id, seconds_ns(i * 0.1), seconds_ns(0.004), Outcome::ok, 200);
    add_fault(out, 10, 15);
    const RtoMeasurement rto = measure(out.finish(), scenario_with(5));
    EXPECT_FALSE(rto.outage_observed);
    EXPECT_EQ(rto.lower_ms, 0.0);
    ASSERT_TRUE(rto.upper_ms);
    EXPECT_NEAR(*rto.upper_ms, with_gap ? 1104 : 0, 1);
  }
}

TEST(Rto, SamplesThatEndBeforeTheFaultIsOverProveNothing) {
  HistoryBuilder out;
  const SourceId id = out.source("http.get", "", 10, 2);
  for (int i = 0; i < 120; ++i) out.sample(id, seconds_ns(i * 0.1), seconds_ns(0.004), Outcome::ok);
  add_fault(out, 10, 30);
  const RtoMeasurement rto = measure(out.finish(), scenario_with(5));
  EXPECT_FALSE(rto.upper_ms);
  EXPECT_NE(rto.problem, "");
}

TEST(Rto, RelapseWithinTheStableTimeBelongsToTheSameOutage) {
  HistoryBuilder out;
  const SourceId id = out.source("http.get", "", 10, 2);
  Server server;
  probe_server(out, id, server, 10, 0, 17.95);  // good again from 13 to 18
  for (int i = 180; i < 190; ++i)
    out.sample(id, seconds_ns(i * 0.1), seconds_ns(0.001), Outcome::failed);
  for (int i = 190; i < 300; ++i)
    out.sample(id, seconds_ns(i * 0.1), seconds_ns(0.004), Outcome::ok);
  add_fault(out, 9.99, 13);
  const History history = out.finish();
  const RtoMeasurement strict = measure(history, scenario_with(6));
  ASSERT_TRUE(strict.lower_ms);
  EXPECT_NEAR(*strict.lower_ms, 8900, 150);
  const RtoMeasurement lax = measure(history, scenario_with(4));
  EXPECT_EQ(lax.outages, 2U);
  EXPECT_NEAR(*lax.upper_ms, 3100, 150);
}

TEST(Rto, SlowestServiceProbeDecidesAndIsNamed) {
  HistoryBuilder out;
  const SourceId write = out.source("webdav.write", "", 10, 2);
  const SourceId get = out.source("http.get", "", 10, 2);
  const SourceId direct = out.source("http.get", "prod", 10, 2);
  Server quick;
  quick.up = 12;
  Server slow;
  slow.up = 14;
  Server not_for_users;
  not_for_users.up = 19;
  probe_server(out, write, quick, 10, 0, 25);
  probe_server(out, get, slow, 10, 0, 25);
  probe_server(out, direct, not_for_users, 10, 0, 25);
  add_fault(out, 9.99, 13);
  const History history = out.finish();
  const RtoMeasurement rto = measure(history, scenario_with(5));
  ASSERT_NE(rto.probe, nullptr);
  EXPECT_EQ(rto.probe->name, "http.get");
  EXPECT_NEAR(*rto.upper_ms, 4100, 150);
}

TEST(Rto, WritesDecideWhenAllRecoverTogether) {
  HistoryBuilder out;
  const SourceId get = out.source("http.get", "", 10, 2);
  const SourceId write = out.source("webdav.write", "", 10, 2);
  probe_server(out, get, {}, 10, 0, 25);
  probe_server(out, write, {}, 10, 0.05, 25);
  add_fault(out, 9.99, 13);
  const History history = out.finish();
  EXPECT_EQ(measure(history, scenario_with(5)).probe->name, "webdav.write");
}

// DRBD without quorum refuses writes and goes on reading; the failover then interrupts reads too.
TEST(Rto, AShortOutageThatEndsLaterDoesNotHideALongOne) {
  HistoryBuilder out;
  const SourceId write = out.source("webdav.write", "", 10, 2);
  const SourceId read = out.source("webdav.read", "", 10, 2);
  probe_server(out, write, {.down = 10, .up = 30}, 10, 0, 50);
  probe_server(out, read, {.down = 29, .up = 31}, 10, 0, 50);
  add_fault(out, 9.99, 40);
  const History history = out.finish();
  const RtoMeasurement rto = measure(history, scenario_with(5));
  EXPECT_EQ(rto.probe->name, "webdav.write");
  EXPECT_NEAR(*rto.upper_ms, 20100, 150);
}

// Reading every file back is our own load: what it does to the service is not the fault's outage.
TEST(Rto, WhatBreaksWhileWeReadEverythingBackIsNotTheRecovery) {
  for (const std::string phase : {"collect", "verify", ""}) {
    const bool collecting = !phase.empty();
    HistoryBuilder out;
    const SourceId get = out.source("http.get", "", 10, 2);
    probe_server(out, get, {}, 10, 0, 30);
    Server relapsed;
    relapsed.down = 35;
    relapsed.up = 1000;
    probe_server(out, get, relapsed, 10, 30.05, 37);
    add_fault(out, 9.99, 13);
    if (collecting) out.run_event(32, kinds::kPhase, "{\"phase\":\"" + phase + "\"}");
    const History history = out.finish();
    const RtoMeasurement rto = measure(history, scenario_with(5));
    EXPECT_EQ(rto.upper_ms.has_value(), collecting) << "a relapse before that counts";
    if (collecting) {
      EXPECT_NEAR(*rto.upper_ms, 3100, 150);
    }
  }
}

CheckResult judge_rto(const History& history, const Scenario& scenario) {
  const Cluster cluster = mocks::two_node_cluster();
  return run_check(*find_check("rto"), {history, cluster, scenario});
}

TEST(RtoCheck, FailsPassesAndStraddlesExactlyAtTheBounds) {
  HistoryBuilder out;
  probe_server(out, out.source("http.get", "", 10, 2), {}, 10, 0, 25);
  add_fault(out, 9.99, 13);
  const History history = out.finish();
  const RtoMeasurement rto = measure(history, scenario_with(5));
  Scenario scenario = scenario_with(5);
  scenario.expect.rto_max = Nanos(std::llround(*rto.upper_ms * 1e6));
  EXPECT_EQ(judge_rto(history, scenario).verdict, Verdict::pass);
  scenario.expect.rto_max = *scenario.expect.rto_max - Nanos(1000);
  EXPECT_EQ(judge_rto(history, scenario).verdict, Verdict::unknown);
  scenario.expect.rto_max = Nanos(std::llround(*rto.lower_ms * 1e6));
  EXPECT_EQ(judge_rto(history, scenario).verdict, Verdict::unknown);
  scenario.expect.rto_max = *scenario.expect.rto_max - Nanos(1000);
  EXPECT_EQ(judge_rto(history, scenario).verdict, Verdict::fail);
}

// Between two questions that are five seconds apart two seconds of outage pass unseen.
TEST(RtoCheck, NoOutageIsNoPassWhereOneFitsBetweenTwoQuestions) {
  HistoryBuilder out;
  const SourceId id = out.source("http.get", "", 0.2, 2);
  for (int i = 0; i < 20; ++i)
    out.sample(id, seconds_ns(i * 5), seconds_ns(0.004), Outcome::ok, 200);
  add_fault(out, 50, 60);
  const History history = out.finish();
  const Cluster cluster = mocks::two_node_cluster();
  const auto verdict = [&](double allowed_s) {
    const Scenario scenario = scenario_with(5, allowed_s);
    return run_check(*find_check("rto"), {history, cluster, scenario}).verdict;
  };
  EXPECT_EQ(verdict(2), Verdict::unknown);
  EXPECT_EQ(verdict(10), Verdict::pass);
}

TEST(RtoCheck, NeverRecoveredFailsWhenTheFaultIsGoneAndIsUnknownWhenSamplesEnd) {
  HistoryBuilder out;
  Server gone;
  gone.up = 1000;
  probe_server(out, out.source("http.get", "", 10, 2), gone, 10, 0, 60);
  add_fault(out, 9.99, 30);
  const History history = out.finish();
  const CheckResult result = judge_rto(history, scenario_with(5));
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_FALSE(measure(history, scenario_with(5)).upper_ms);

  HistoryBuilder cut;
  probe_server(cut, cut.source("http.get", "", 10, 2), gone, 10, 0, 20);
  add_fault(cut, 9.99, 30);
  EXPECT_EQ(judge_rto(cut.finish(), scenario_with(5)).verdict, Verdict::unknown);
}

TEST(RtoCheck, NoDataAndNoFaultAreUnknown) {
  HistoryBuilder no_data;
  no_data.source("http.get", "", 10, 2);
  add_fault(no_data, 10, 13);
  EXPECT_EQ(judge_rto(no_data.finish(), scenario_with(5)).verdict, Verdict::unknown);
  HistoryBuilder no_fault;
  probe_server(no_fault, no_fault.source("http.get", "", 10, 2), {}, 10, 0, 25);
  EXPECT_EQ(judge_rto(no_fault.finish(), scenario_with(5)).verdict, Verdict::unknown);
}

// The service is away from 10 to 31 s. Uploads were held back from 15 s on, until the page was back.
TEST(Rto, ThePageNarrowsAnOutageOnlyInRunsThatAskedBetweenSlots) {
  for (const bool asked_between : {false, true}) {
    HistoryBuilder out;
    add_fault(out, 10, 30);
    const SourceId write = out.source("webdav.write", "", 0.2, 8);
    for (int at_s = 3; at_s < 60; at_s += 5) {
      const Outcome in_outage = at_s == 13 ? Outcome::timeout : Outcome::held_back;
      out.sample(write, seconds_ns(at_s), seconds_ns(at_s == 13 ? 8 : 1),
                 at_s < 10 || at_s > 31 ? Outcome::ok : in_outage);
    }
    probe_server(out, out.source("http.get", "", 5, 8), {.down = 10, .up = 31}, 5, 0.1, 60);
    if (asked_between) {
      const SourceId between = out.source("webdav.write.between");
      out.history.sources[between].kind = kBetweenSlots;
      out.sample(between, seconds_ns(31.2), seconds_ns(1), Outcome::ok);
    }
    const History history = out.finish();
    const RtoMeasurement rto = measure(history, scenario_with(5));
    EXPECT_EQ(rto.probe->name, "webdav.write");
    EXPECT_NEAR(rto.lower_ms.value(), asked_between ? 20'800 : 0, 10);
    EXPECT_NEAR(rto.upper_ms.value(), asked_between ? 22'200 : 24'000, 10);
  }
}

}  // namespace
}  // namespace ernstfall
