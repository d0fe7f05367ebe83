// recovery_test: a delay planted in one step of a recovery is found in the phase that ends with it,
// whatever the nodes' clocks do.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/run/advice.h"
#include "harness/analysis/run/recovery/timeline.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/stored.h"
#include "reports/pages/run_words.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_takeover.h"

namespace ernstfall {
namespace {

using mocks::Failover;
using mocks::failover;
using mocks::seconds_ns;
using ::testing::Contains;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using Clock = std::function<std::int64_t(TimeNs)>;

RunReport report_of(const Failover& plan) {
  const mocks::SyntheticRun run = failover(plan);
  return assemble({run.history, run.cluster, run.scenario, 71, false, "", std::nullopt});
}

// What a report advises after nobody promoted mirror, by what was recorded of DRBD.
std::string advice_for(const std::string& drbd, const std::string& quorum, std::size_t members) {
  mocks::SyntheticRun run = mocks::kill_prod();
  mocks::HistoryBuilder out;
  out.history = std::move(run.history);
  if (members == 3) {
    run.cluster.drbd->nodes.emplace_back("load");
    out.drbd_open("load", 0.7, "Secondary", "Connected", "Primary", "Diskless", "UpToDate");
    for (double at = 2; at < 150; at += 2)
      out.drbd_poll("load", at, "Secondary", "Connected", "Primary", "Diskless", "UpToDate",
                    "Established", 0);
  }
  out.run_event(0.3, kinds::kVersions,
                R"({"drbd@prod":")" + drbd + R"(","drbd@mirror":")" + drbd + "\"}");
  run.history = out.finish();
  AssembleInput input{run.history, run.cluster, run.scenario, 71, false, "", {}};
  for (const std::string node : {"prod", "mirror"})
    if (!quorum.empty())
      input.settings["node: " + node + " drbd-options resource \"r0\" options quorum"] = quorum;
  std::string text;
  for (const Text& step : steps_in_one_list(assemble(input))) text += step.english() + "\n";
  return text;
}

TEST(Advice, SaysNothingOfAQuorumThatIsThere) {
  const std::string there = advice_for("9.3.3", "majority", 3);
  EXPECT_THAT(there, Not(HasSubstr("diskless")));
  EXPECT_THAT(there, Not(HasSubstr("move to DRBD 9")));
  EXPECT_THAT(there, HasSubstr("promoter promote the standby"));
  EXPECT_EQ(advice_for("9.0.7", "2", 3), there) << "two of three are a quorum, since 9.0.7";
  EXPECT_THAT(advice_for("9.3.3", "1", 3), HasSubstr("switch DRBD's quorum on"));
  EXPECT_THAT(advice_for("9.3.3", "off", 3), HasSubstr("switch DRBD's quorum on"));
  EXPECT_THAT(advice_for("9.3.3", "off", 3), Not(HasSubstr("diskless")));
  EXPECT_THAT(advice_for("9.3.3", "", 3), HasSubstr("check that DRBD's quorum is on"));
  EXPECT_THAT(advice_for("9.3.3", "majority", 2), HasSubstr("a third, diskless node"));
  EXPECT_THAT(advice_for("8.4.11", "", 2), HasSubstr("move to DRBD 9"));
}

// prod boots at once, is Primary again at 26 s, and is heard only at 30 s.
const PhaseSpan* promotion_after_boot(RunReport& report, bool does_mirror_see_it) {
  mocks::SyntheticRun run = failover({.stream = false, .journal = false});
  mocks::HistoryBuilder out;
  out.history = std::move(run.history);
  out.drbd_open("prod", 0.7, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_open("mirror", 0.7, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  out.drbd_connection("mirror", 22, "NetworkFailure", "Unknown");
  if (does_mirror_see_it) {
    out.drbd_connection("mirror", 25, "Connected", "Secondary");
    out.drbd_connection("mirror", 26, "Connected", "Primary");
  }
  out.drbd_open("prod", 30, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  run.history = out.finish();
  report = assemble({run.history, run.cluster, run.scenario, 71, false, "", std::nullopt});
  return find_by(report.phases, &PhaseSpan::until, &step::kPromoted);
}

TEST(Recovery, APeerTellsWhenANodeThatWasNotHeardBecamePrimaryAgain) {
  RunReport report;
  const PhaseSpan* promoted = promotion_after_boot(report, true);
  ASSERT_NE(promoted, nullptr);
  EXPECT_NEAR(to_ms(promoted->end), 26'000, 100);
  EXPECT_EQ(promoted->proof.english(), "drbd.state@mirror: prod is Primary");
  EXPECT_EQ(promotion_after_boot(report, false), nullptr);
}

TEST(Advice, RecommendsNoSecondIngressWhereThereIsOne) {
  mocks::SyntheticRun run = mocks::kill_prod();
  for (Event& event : run.history.events)
    event.text = replace_all(event.text, "node.power-off", "net.partition");
  const auto advice = [&run] {
    const RunReport report =
        assemble({run.history, run.cluster, run.scenario, 71, false, "", std::nullopt});
    return report.next_steps.at(0).english();
  };
  EXPECT_THAT(advice(), HasSubstr("give users a second route"));
  for (Node& node : run.cluster.nodes) node.roles.emplace_back("ingress");
  EXPECT_THAT(advice(), HasSubstr("why users did not reach the other ingress"));
}

TEST(Advice, ARunThatAGuardEndedIsNotSimplyToBeRepeated) {
  mocks::SyntheticRun run = failover();
  mocks::HistoryBuilder out;
  out.history = std::move(run.history);
  const Text why(Msg::rec_not_applied, {"node.freeze", "last-good-copy"});
  out.run_event(100, kinds::kAborted, put_message("why", why, nlohmann::json::object()).dump());
  run.history = out.finish();
  const RunReport report =
      assemble({run.history, run.cluster, run.scenario, 71, false, "", std::nullopt});
  EXPECT_EQ(report.next_steps.at(0).id, Msg::next_allow_fault);
}

TEST(Advice, TheFirstFaultIsNotBlamedForTheOutageOfASecond) {
  const mocks::SyntheticRun run = mocks::kill_prod();
  RunReport report = assemble({run.history, run.cluster, run.scenario, 71, false, "", {}});
  const auto has_advice = [&] {
    drop_advice(report);
    suggest(report, read_facts(run.history), run.cluster, {});
    return std::ranges::any_of(report.next_steps, [](const Text& step) {
      return step.english().find("promot") != std::string::npos;
    });
  };
  EXPECT_TRUE(has_advice());
  report.faults.push_back(report.faults.front());
  report.faults.back().fault = "net.partition";
  report.faults.back().effect_at = report.rto.followed_at + kNsPerSecond;
  EXPECT_TRUE(has_advice()) << "the outage had begun by then";
  report.faults.back().effect_at = report.rto.followed_at;
  EXPECT_FALSE(has_advice());
}

// With a second, longer outage from 112 s to 132 s, after the power is back.
RunReport with_a_failback(mocks::SyntheticRun run) {
  for (Sample& sample : run.history.samples)
    if (sample.started > seconds_ns(112) && sample.started < seconds_ns(132) &&
        run.history.sources.at(sample.source).name.starts_with("webdav."))
      sample.outcome = Outcome::failed;
  return assemble({run.history, run.cluster, run.scenario, 71, false, "", std::nullopt});
}

TEST(Recovery, ALongFailbackDoesNotHideThatAFailoverWorked) {
  const RunReport taken_over = with_a_failback(failover());
  EXPECT_GT(taken_over.longest_outage().lower_ms, 19'000) << "it is still the longest outage";
  EXPECT_EQ(taken_over.rto.recovered_by, RecoveredBy::itself);
  for (const Text& step : taken_over.next_steps)
    EXPECT_THAT(step.english(), Not(HasSubstr("promot")));
  const RunReport waited =
      with_a_failback(mocks::kill_prod({.power_on_s = 25, .service_up_s = 30}));
  EXPECT_GT(waited.longest_outage().lower_ms, 19'000);
  EXPECT_EQ(waited.rto.recovered_by, RecoveredBy::undo);
}

TEST(Recovery, NorDoesAResyncThatBeginsBeforeTheUndoIsProven) {
  mocks::SyntheticRun run = failover();
  for (Event& event : run.history.events)
    if (event.kind == kinds::kFaultUndone) event.at = seconds_ns(115);
  EXPECT_EQ(with_a_failback(run).rto.recovered_by, RecoveredBy::itself);
}

TEST(Advice, IsNeverRecoveredNotRecovered) {
  mocks::SyntheticRun run = mocks::kill_prod({.service_up_s = 1000});
  const RunReport report =
      assemble({run.history, run.cluster, run.scenario, 71, false, "", std::nullopt});
  ASSERT_EQ(report.rto.recovered_by, RecoveredBy::nobody);
  for (const std::string& text :
       {render(report), render(report, {Format::markdown}),
        render(report, {.format = Format::html, .history = &run.history}), render_json(report)}) {
    EXPECT_THAT(text, Not(HasSubstr("recovered not recovered")));
    EXPECT_THAT(text, HasSubstr("not recovered"));
  }
}

const FoundStep& boundary(const RunReport& report, const StepType& step) {
  for (const FoundStep& found : report.recovery.boundaries)
    if (found.step == &step) return found;
  ADD_FAILURE() << "no step " << step.name;
  static const FoundStep kNone;
  return kNone;
}

std::vector<std::pair<const StepType*, double>> truth(const Failover& plan) {
  return {{&step::kEffect, plan.cut_s},         {&step::kDrbd, plan.noticed_s},
          {&step::kPromoted, plan.promoted_s},  {&step::kMounted, plan.mounted_s},
          {&step::kStarted, plan.started_s},    {&step::kAnswers, plan.answers_s},
          {&step::kRedundant, plan.redundant_s}};
}

// Every step is where it was, by its own bounds, and the bounds say something.
std::vector<std::string> wrong_steps(const RunReport& report, const Failover& plan) {
  std::vector<std::string> wrong;
  for (const auto& [type, at] : truth(plan)) {
    const FoundStep& sought = boundary(report, *type);
    const Milestone found = sought.milestone.value_or(Milestone());
    const bool known = sought.milestone && !found.proof.empty();
    if (known && found.lower <= seconds_ns(at) && found.upper >= seconds_ns(at) &&
        found.upper - found.lower <= seconds_ns(2.1))
      continue;
    wrong.push_back(fmt::format("{} was at {} s, and is said to be in [{}, {}] s, gap \"{}\"",
                                type->name, at, to_seconds(found.lower), to_seconds(found.upper),
                                sought.gap.english()));
  }
  return wrong;
}

const std::vector<Clock>& clocks() {
  static const std::vector<Clock> kClocks{
      [](TimeNs) { return std::int64_t{0}; }, [](TimeNs) { return seconds_ns(300); },
      [](TimeNs) { return seconds_ns(-30); },
      // Set forward, and back, in the middle of the recovery.
      [](TimeNs at) { return at < seconds_ns(27.5) ? 0 : seconds_ns(300); },
      [](TimeNs at) { return at < seconds_ns(27.5) ? seconds_ns(3) : seconds_ns(-30); },
      // Too fast, as far as the kernel corrects it.
      [](TimeNs at) { return seconds_ns(1) + at / 1'000'000 * 500; }};
  return kClocks;
}

TEST(Recovery, EveryStepIsWhereItWasWhateverTheClocksDo) {
  for (std::size_t i = 0; i < clocks().size(); ++i) {
    Failover plan;
    plan.clock = clocks()[i];
    const RunReport report = report_of(plan);
    EXPECT_THAT(wrong_steps(report, plan), IsEmpty()) << "clock " << i;
  }
}

TEST(Recovery, TheSamePhasesInTheSameOrderWhateverTheClocksDo) {
  const RunReport calm = report_of({});
  for (const Clock& clock : clocks()) {
    Failover plan;
    plan.clock = clock;
    const RunReport report = report_of(plan);
    ASSERT_EQ(report.phases.size(), calm.phases.size());
    for (std::size_t i = 0; i < calm.phases.size(); ++i) {
      EXPECT_EQ(report.phases[i].until, calm.phases[i].until);
      EXPECT_LE(report.phases[i].lower_ns, calm.phases[i].upper_ns) << calm.phases[i].until->name;
      EXPECT_GE(report.phases[i].upper_ns, calm.phases[i].lower_ns) << calm.phases[i].until->name;
    }
    EXPECT_EQ(report.rto.lower_ms, calm.rto.lower_ms);
    EXPECT_EQ(report.rto.upper_ms, calm.rto.upper_ms);
    EXPECT_EQ(report.verdict, calm.verdict);
  }
}

// Planted defect: the readings say that the clocks are right, as one who trusts NTP would have it.
TEST(Recovery, IgnoringTheOffsetIsCaught) {
  for (const double off : {300.0, -30.0}) {
    Failover plan;
    plan.clock = [off](TimeNs) { return seconds_ns(off); };
    plan.claimed = [](TimeNs) { return std::int64_t{0}; };
    EXPECT_THAT(wrong_steps(report_of(plan), plan), Not(IsEmpty())) << off;
  }
}

TEST(Recovery, APlantedDelayLandsInItsPhase) {
  constexpr double kLate = 17;
  const std::vector<double Failover::*> steps{&Failover::noticed_s, &Failover::promoted_s,
                                              &Failover::mounted_s, &Failover::started_s,
                                              &Failover::answers_s};
  const std::vector<const StepType*> types{&step::kDrbd, &step::kPromoted, &step::kMounted,
                                           &step::kStarted, &step::kAnswers};
  for (std::size_t late = 0; late < steps.size(); ++late) {
    for (const Clock& clock : clocks()) {
      Failover plan;
      plan.clock = clock;
      for (std::size_t i = late; i < steps.size(); ++i) plan.*steps[i] += kLate;
      const RunReport report = report_of(plan);
      ASSERT_EQ(report.recovery.largest, types[late]);
      EXPECT_THAT(report.recovery.or_largest, IsEmpty())
          << types[late]->name << " " << report.phases.size();
      EXPECT_FALSE(report.recovery.largest_governed_by.empty());
      for (const PhaseSpan& phase : report.phases) {
        if (phase.until != types[late]) continue;
        // From the step before it, as planned.
        const double before = late == 0 ? plan.cut_s : plan.*steps[late - 1];
        const double length = plan.*steps[late] - before;
        // The first failure lies between the cut and DRBD's notice.
        const double slack = late == 0 ? 0.2 : 0;
        EXPECT_LE(to_seconds(phase.lower_ns), length) << phase.until->name;
        EXPECT_GE(to_seconds(phase.upper_ns) + slack, length) << phase.until->name;
      }
    }
  }
}

TEST(Recovery, WhatWasNotSeenIsAGapThatSaysWhy) {
  Failover plan;
  plan.stream = false;
  plan.journal = false;
  const RunReport report = report_of(plan);
  EXPECT_THAT(boundary(report, step::kDrbd).gap, HasSubstr("DRBD was not monitored"));
  EXPECT_THAT(boundary(report, step::kMounted).gap, HasSubstr("journal"));
  EXPECT_EQ(boundary(report, step::kKubernetes).gap, "no Kubernetes in this cluster");
  for (const FoundStep& found : report.recovery.boundaries)
    EXPECT_NE(found.milestone.has_value(), !found.gap.empty()) << found.step->name;
}

TEST(Recovery, StepsWithinTheUncertaintyAreUnordered) {
  Failover plan;
  plan.mounted_s = plan.promoted_s + 0.002;
  const RunReport report = report_of(plan);
  EXPECT_THAT(boundary(report, step::kPromoted).unordered_with, Contains(&step::kMounted));
  EXPECT_THAT(boundary(report, step::kMounted).unordered_with, Contains(&step::kPromoted));
  for (const PhaseSpan& phase : report.phases)
    if (phase.until == &step::kMounted) {
      EXPECT_TRUE(phase.unordered);
    }
  EXPECT_THAT(boundary(report_of({}), step::kStarted).unordered_with, IsEmpty());
}

TEST(Recovery, AStepOfAClockIsTold) {
  Failover plan;
  plan.clock = clocks()[3];
  const RunReport report = report_of(plan);
  bool told = false;
  for (const NodeClockSummary& clock : report.clocks)
    if (clock.node == "mirror") {
      ASSERT_EQ(clock.steps.size(), 1U);
      EXPECT_LE(clock.steps[0].from, seconds_ns(27.5));
      EXPECT_GE(clock.steps[0].until, seconds_ns(27.5));
      told = true;
    }
  EXPECT_TRUE(told);
}

// As on a lab machine that measured its time stamp counter wrong: one rate, in one line.
TEST(Recovery, AnotherRateOfAClockIsToldOnce) {
  Failover plan;
  plan.clock = [](TimeNs at) { return at * 19 / 10; };
  const RunReport report = report_of(plan);
  bool told = false;
  for (const NodeClockSummary& clock : report.clocks)
    if (clock.node == "mirror") {
      EXPECT_THAT(clock.steps, IsEmpty());
      ASSERT_EQ(clock.rates.size(), 1U);
      EXPECT_LE(clock.rates[0].lower_ppm, 1'900'000);
      EXPECT_GE(clock.rates[0].upper_ppm, 1'900'000);
      EXPECT_THAT(clock_text(clock).english(),
                  testing::ContainsRegex(
                      "; ran 2.[89][0-9]* ± 0.[0-9]+ times as fast as the local clock from [0-9.]+ "
                      "s to [0-9.]+ s$"));
      told = true;
    }
  EXPECT_TRUE(told);
  const auto json = nlohmann::json::parse(render_json(report));
  for (const auto& clock : json["clocks"])
    if (clock["node"] == "mirror") {
      EXPECT_EQ(clock["rates"].size(), 1U);
      EXPECT_EQ(clock["steps"].size(), 0U);
    }
}

TEST(Recovery, IsInResultJson) {
  const auto json = nlohmann::json::parse(render_json(report_of({})));
  ASSERT_EQ(json["recovery"]["boundaries"].size(), 11U);
  const auto& noticed = json["recovery"]["boundaries"][2];
  EXPECT_EQ(noticed["name"], step::kDrbd.name);
  EXPECT_LE(noticed["lower_ms"], 26'300);
  EXPECT_GE(noticed["upper_ms"], 26'300);
  EXPECT_EQ(json["recovery"]["boundaries"][3]["at_ms"], nullptr);
  EXPECT_EQ(json["clocks"].size(), 3U);
  EXPECT_TRUE(json["phases"][1].contains("lower_ms"));
  EXPECT_EQ(json["predictions"][0]["name"], "DRBD notices");
}

}  // namespace
}  // namespace ernstfall
