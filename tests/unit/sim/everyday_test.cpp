// everyday_test: sweeps, the failback after a failover, and a whole plan on a simulated twin.
#include <gmock/gmock.h>

#include "harness/commands/plan/downtime.h"
#include "harness/commands/plan/twin.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "reports/render.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// Between two lengths of the survey, so that only the tries near the timeouts can meet it.
constexpr std::pair<Nanos, Nanos> kTrap{7300ms, 8900ms};

Verdict undisturbed(const RunReport& report) {
  const CheckResult* check = find_by(report.checks, &CheckResult::name, "undisturbed");
  return check == nullptr ? Verdict::unknown : check->verdict;
}

TEST(SimulatedSweep, FindsANarrowTrapWithoutBeingToldAndStopsThere) {
  in_simulated_time(1, [] {
    Simulation simulation({.writeback = 0s, .fatal_drop = kTrap});
    const RunReport report = simulation.run(simulation.scenario("sweep-home-link")).value();
    EXPECT_EQ(report.verdict, RunVerdict::violated);
    EXPECT_EQ(undisturbed(report), Verdict::fail);
    EXPECT_THAT(report.impacts.back().reset, ElementsAre("prod"));
    EXPECT_EQ(simulation.model.prod.boots, 2);
    EXPECT_GT(likely_ms(report.impacts.back().downloads), 20e3);
    EXPECT_THAT(report.why.english(), HasSubstr("prod was reset"));
    EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
  });
}

TEST(SimulatedSweep, PassesWhereOnlyUploadsWait) {
  in_simulated_time(1, [] {
    Simulation simulation({.writeback = 0s});
    const RunReport report = simulation.run(simulation.scenario("sweep-home-link")).value();
    EXPECT_EQ(report.verdict, RunVerdict::pass) << report.why.english();
    EXPECT_EQ(undisturbed(report), Verdict::pass);
    ASSERT_EQ(report.impacts.size(), 20U);
    for (const Impact& step : report.impacts) {
      EXPECT_FALSE(step.downloads.observed);
      if (step.length_ms > 5e3) {
        EXPECT_TRUE(step.uploads.observed) << step.title().english();
      }
    }
  });
}

TEST(SimulatedSweep, BeginsNoDropAfterAStop) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.at("aftermath", 1s, [&] { simulation.stop(); });
    const RunReport report = simulation.run(simulation.scenario("sweep-home-link")).value();
    EXPECT_EQ(report.faults.size(), 1U);
    EXPECT_NE(report.verdict, RunVerdict::pass);
    EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
  });
}

TEST(SimulatedRun, FailsBackAfterAFailoverOnlyIfTheRunbookSaysSo) {
  for (const bool says_so : {false, true})
    in_simulated_time(1, [says_so] {
      Simulation simulation({.writeback = 0s, .takeover_after = 10s});
      simulation.cluster.runbook.value().restore_after_takeover = says_so;
      const RunReport report = simulation.run(simulation.scenario("kill-prod")).value();
      EXPECT_EQ(report.rto.recovered_by, RecoveredBy::itself);
      EXPECT_EQ(simulation.model.prod.primary, says_so);
      EXPECT_EQ(report.rto.failback.has_value(), says_so);
    });
}

// Its steps change the model as their names say.
class SimulatedTwin : public PlanTwin {
 public:
  SimulatedTwin(const PlanSubject& subject, Model& model, std::vector<std::string>& told)
      : PlanTwin(subject, subject.cluster, subject.variables, "twin"), model_(model), told_(told) {}

  Status reset() override {
    told_.emplace_back("reset");
    model_.traits = {};
    return {};
  }
  Status take(const Step& step, const std::stop_token& /*stop*/) override {
    const std::string& name = told_.emplace_back(step.remedy.name);
    if (name == "flush") model_.traits.writeback = 0s;
    if (name == "flush") {  // the service is down for 20 s, half of it after the step has ended
      model_.in_front = [back = steady_now() + 20s](const auto&) {
        return steady_now() < back ? std::optional(mocks::HttpServer::Answer{503}) : std::nullopt;
      };
      sleep_until(Deadline::after(10s), {});
    }
    if (name == "trap") model_.traits.fatal_drop = kTrap;
    return {};
  }

 private:
  Model& model_;
  std::vector<std::string>& told_;
};

class Planning : public Simulation {
 public:
  Planning() {
    request_.world = &world;
    request_.folder = home.path() / "plan";
    request_.scenarios = home.path() / "scenarios";
    request_.remedies = home.path() / "remedies";
    cluster.disposable = true;
    const std::string watched =
        "title: t\nprobes: [{probe: webdav.write, rate: 1Hz}, {probe: webdav.read, rate: 1Hz}, "
        "{probe: drbd.state, on: \"*\"}]\nload: [{load: ledger.webdav, rate: 1Hz}]\n";
    write("scenarios/cut.yaml", watched + "faults: [{fault: node.power-off, on: prod, hold: 20s}]");
    write("scenarios/drops.yaml", watched +
                                      "faults: [{fault: net.drop, on: mirror, sweep: 7.5s..8.5s, "
                                      "tries: 2}]\nexpect: {undisturbed: true}");
    add_remedy("flush", "order: 1\nproven_by: [cut]\nalso_changes: [drops]");
    add_remedy("trap", "order: 2\nproven_by: [drops]");
    add_remedy("on-top", "order: 3\nproven_by: [cut]\nneeds: [trap]");
    add_remedy("placebo", "order: 4\nproven_by: [cut]");
    const Remedies shipped = load_remedies().value();
    request_.without = pluck(shipped.all, &Remedy::name);
  }

  PlanReport plan() {
    const PlanSubject subject{cluster, load_remedies(request_.remedies).value(),
                              variables_of(cluster, {}).value()};
    PlanReport report = list_steps(request_, subject).value();
    SimulatedTwin twin(subject, model, told);
    as_harness([&] {
      const Status measured = measure_steps(request_, subject, report, twin);
      EXPECT_TRUE(measured) << to_string(measured.error());
    });
    return report;
  }

  std::vector<std::string> told;

 private:
  void write(const std::string& name, const std::string& text) {
    ASSERT_TRUE(make_directories((home.path() / name).parent_path()));
    ASSERT_TRUE(write_file_atomic(home.path() / name, text + "\n"));
  }
  void add_remedy(const std::string& name, const std::string& keys) {
    write("remedies/" + name + "/a.sh", "in_place() { false; }\napply() { :; }\nundo() { :; }");
    write("remedies/" + name + "/remedy.yaml",
          "what: {en: " + name + "}\ncost: {en: none}\nparts: [{on: [primary], script: a.sh}]\n" +
              keys);
  }

  PlanRequest request_;
};

TEST(SimulatedPlan, DropsAStepThatDisturbsTheServerAndResumesWithoutNewRuns) {
  in_simulated_time(1, [] {
    Planning home;
    const PlanReport report = home.plan();
    std::vector<StepState> states = pluck(report.steps, &PlanStep::state);
    states.resize(4);
    EXPECT_THAT(states, ElementsAre(StepState::helps, StepState::harms, StepState::left_out,
                                    StepState::nothing));
    EXPECT_THAT(home.told, ElementsAre("flush", "trap", "reset", "flush", "placebo"));
    EXPECT_EQ(exit_code_for(report), ExitCode::violated);

    // Flushing makes uploads wait at each drop, and is the best stop all the same: it ends the loss.
    const Year& before = report.start.value().year;
    const Year& after = report.steps.front().assessment.value().year;
    EXPECT_GT(after.sum().uploads_ms, before.sum().uploads_ms);
    EXPECT_EQ(before.with_loss(), 1U);
    EXPECT_EQ(after.with_loss(), 0U);
    EXPECT_EQ(best_stage(report).value().planned, report.steps.data());

    const OutageValue downtime = report.steps[0].downtime.value();
    EXPECT_THAT(downtime.lower_ms.value(),
                testing::AllOf(testing::Gt(19'000), testing::Le(20'000)));
    EXPECT_THAT(downtime.upper_ms.value(),
                testing::AllOf(testing::Ge(20'000), testing::Lt(21'000)));
    EXPECT_EQ(report.steps[3].downtime.value().upper_ms, 0) << "taking flush again is not counted";

    home.told.clear();
    const PlanReport resumed = home.plan();
    EXPECT_EQ(resumed.steps[1].state, StepState::harms);
    EXPECT_EQ(resumed.steps[0].downtime.value().lower_ms, downtime.lower_ms);
    EXPECT_THAT(home.told, IsEmpty());
  });
}

TEST(SimulatedPlan, ADowntimeHasOnlyTheBoundsThatWereSeen) {
  in_simulated_time(1, [] {
    Simulation home;
    const auto break_for_good = [&home] {
      home.model.in_front = [](const auto&) { return mocks::HttpServer::Answer{503}; };
      return Status();
    };
    home.as_harness([&] {
      const OutageValue open =
          downtime_during(break_for_good, home.cluster, home.world, {}).value();
      EXPECT_GT(open.lower_ms, 60'000);
      EXPECT_FALSE(open.upper_ms);
      EXPECT_FALSE(downtime_during(break_for_good, home.cluster, home.world, {}).value().lower_ms)
          << "it was down before";
    });
  });
}

}  // namespace
}  // namespace ernstfall::sim
