// night_test: whose turn it is, what a night comes to, and who is told of it.
#include "harness/analysis/night/night.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/night/tell.h"
#include "harness/analysis/table/summary.h"
#include "harness/foundation/core/files.h"
#include "reports/json/night_metrics.h"
#include "reports/pages/night_message.h"
#include "reports/render.h"
#include "tests/mocks/marked_words.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Scenario scenario(const std::string& name, bool nightly = true) {
  Scenario scenario;
  scenario.name = name;
  FaultStep step;
  step.fault = "net.delay";
  step.on = "prod";
  step.hold = std::chrono::seconds(30);
  scenario.faults = {step};
  if (nightly) scenario.tags = {"nightly"};
  return scenario;
}

RunSummary run(const std::string& scenario, int day, RunVerdict verdict = RunVerdict::pass,
               double minutes_long = 3) {
  RunSummary run;
  run.cluster = "home";
  run.scenario = scenario;
  run.started_utc = "2026-11-" + std::to_string(10 + day) + "T02:00:00.000Z";
  run.run_id = run.started_utc.substr(0, 10) + "-" + scenario;
  run.folder = "/runs/" + run.run_id;
  run.duration_s = minutes_long * 60;
  run.verdict = verdict;
  run.counts = verdict == RunVerdict::pass || verdict == RunVerdict::violated;
  run.outage = {40'000.0, 41'000.0, true};
  run.outage_allowed_ms = 45'000;
  Environment settings = scenario_environment(ernstfall::scenario(scenario));
  settings["version: drbd@prod"] = day < 5 ? "8.4.11" : "8.4.12";
  run.settings = make_settings(std::move(settings));
  return run;
}

std::vector<std::string> names(const std::vector<NightTurn>& turns) {
  std::vector<std::string> names;
  for (const NightTurn& turn : turns) names.push_back(turn.scenario->name);
  return names;
}

TEST(NightPlan, OldestProofFirstAndNeverProvenBeforeAll) {
  const std::vector<Scenario> scenarios{scenario("a"), scenario("b"), scenario("c"),
                                        scenario("d", false)};
  // The last run of b proved nothing, so its proof is older than that of a.
  const std::vector<RunSummary> past{run("b", 1), run("a", 2),
                                     run("b", 3, RunVerdict::inconclusive)};
  EXPECT_THAT(names(night_turns(scenarios, past, {})), ElementsAre("c", "b", "a"));
  const NightBudget hour{std::chrono::minutes(60), {}};
  EXPECT_THAT(names(night_turns(scenarios, past, hour)), ElementsAre("c", "d", "b", "a"));
}

TEST(NightPlan, TheOwnerChoosesByNameOrTagAndAnExclusionWins) {
  std::vector<Scenario> all{scenario("cut"), scenario("slow"), scenario("drop", false),
                            scenario("by-hand", false), scenario("rehearsal", false)};
  all[0].tags.emplace_back("power");
  all[2].tags = {"network"};
  all[3].tags = all[4].tags = {"power"};
  all[3].attended.emplace();
  all[4].faults.front().fault = "drbd.rehearse";
  const auto chosen = [&all](const Argv& words, const NightBudget& budget = {}) {
    Cluster cluster;
    cluster.nights.emplace().scenarios = words;
    return join(names(night_turns(all, {}, budget, night_choice(cluster))), " ");
  };
  EXPECT_EQ(chosen({"drop"}), "rehearsal drop");
  EXPECT_EQ(chosen({"nightly", "network"}), "rehearsal cut slow drop");
  EXPECT_EQ(chosen({"-power"}), "rehearsal slow");
  EXPECT_EQ(chosen({"-power", "cut"}), "rehearsal");
  EXPECT_EQ(chosen({"power"}), "rehearsal cut") << "a runbook has to be named";
  EXPECT_EQ(chosen({"by-hand"}), "rehearsal by-hand");
  const NightBudget hour{std::chrono::minutes(60), {}};
  EXPECT_EQ(chosen({"-cut"}, hour), "rehearsal slow drop");
  EXPECT_EQ(chosen({"slow"}, hour), "rehearsal slow");
}

TEST(NightPlan, WhatWasProvenBeforeAnUpgradeIsNotProven) {
  const std::vector<Scenario> scenarios{scenario("a"), scenario("b")};
  const std::vector<RunSummary> past{run("a", 4), run("b", 6)};  // with an upgrade on day 5
  const std::vector<NightTurn> turns = night_turns(scenarios, past, {});
  EXPECT_THAT(names(turns), ElementsAre("a", "b"));
  EXPECT_EQ(turns[0].last_proof, "");
  EXPECT_TRUE(turns[0].measured) << "what it costs is known all the same";
  EXPECT_EQ(turns[1].last_proof, past[1].started_utc);
}

TEST(NightPlan, AfterAChangeTheScenarioThatHasWaitedLongestLeads) {
  const std::vector<Scenario> scenarios{scenario("a"), scenario("b")};
  const std::vector<RunSummary> past{run("b", 3), run("a", 4), run("other", 6)};
  EXPECT_THAT(names(night_turns(scenarios, past, {})), ElementsAre("b", "a"));
}

TEST(NightPlan, SearchesAndRunbooksRunOnlyIfTaggedNightly) {
  Scenario threshold = scenario("threshold");
  threshold.threshold.emplace();
  Scenario attended = scenario("attended", false);
  attended.attended.emplace();
  EXPECT_THAT(names(night_turns({threshold, attended}, {}, {std::chrono::minutes(60), {}})),
              IsEmpty());
  attended.tags = {"nightly"};
  EXPECT_THAT(names(night_turns({attended}, {}, {std::chrono::minutes(60), {}})),
              ElementsAre("attended"));
}

TEST(NightPlan, CostsAreThoseOfItsOwnLastRuns) {
  const std::vector<Scenario> scenarios{scenario("a")};
  const NightTurn unknown = night_turns(scenarios, {}, {}).front();
  EXPECT_FALSE(unknown.measured);
  EXPECT_GT(unknown.cost.time, std::chrono::minutes(3));
  const std::vector<RunSummary> past{run("a", 1, RunVerdict::pass, 4), run("a", 2)};
  const NightTurn known = night_turns(scenarios, past, {}).front();
  EXPECT_TRUE(known.measured);
  EXPECT_EQ(known.cost.time, std::chrono::minutes(4)) << "the longest";
  EXPECT_EQ(known.cost.outage, std::chrono::seconds(41));
}

TEST(NightPlan, NothingBeginsThatWouldNotEndInTime) {
  const std::vector<Scenario> scenarios{scenario("a")};
  const NightTurn turn = night_turns(scenarios, {run("a", 1)}, {}).front();  // 3 min, 41 s
  EXPECT_EQ(why_not_now(turn, {}, {}, std::nullopt), std::nullopt);
  EXPECT_EQ(why_not_now(turn, {}, {}, std::chrono::minutes(3)), std::nullopt);
  EXPECT_EQ(why_not_now(turn, {}, {}, std::chrono::seconds(179)), NotRun::window);
  EXPECT_EQ(why_not_now(turn, {std::chrono::minutes(10), {}}, {std::chrono::minutes(8), {}}, {}),
            NotRun::over_budget);
  EXPECT_EQ(why_not_now(turn, {std::chrono::minutes(2), {}}, {}, {}), NotRun::never_fits);
  EXPECT_EQ(why_not_now(turn, {{}, std::chrono::minutes(1)}, {{}, std::chrono::seconds(30)}, {}),
            NotRun::over_budget);
  const std::vector<NightTurn> ten(10, turn);
  EXPECT_EQ(nights_for_all(ten, {std::chrono::minutes(10), {}}), 3);
  EXPECT_EQ(nights_for_all(ten, {std::chrono::minutes(10), std::chrono::minutes(1)}), 7);
}

// A night of these runs, after `past`.
NightReport night(const std::vector<RunSummary>& runs, const std::vector<RunSummary>& past = {}) {
  NightReport night;
  night.night_id = "20261116T020000Z-night";
  night.cluster = "home";
  night.started_utc = "2026-11-16T02:00:00.000Z";
  night.ended_utc = "2026-11-16T02:30:00.000Z";
  for (const RunSummary& one : runs) night.runs.push_back(night_run(one, past));
  night.changes = night_changes(night.runs, past);
  judge_night(night);
  return night;
}

TEST(Night, SaysWhatIsNewAndSinceWhen) {
  const std::vector<RunSummary> past{run("a", 1, RunVerdict::violated), run("a", 2), run("b", 2),
                                     run("a", 3)};
  const NightReport report = night({run("a", 6), run("b", 6, RunVerdict::violated)}, past);
  EXPECT_EQ(report.runs[0].news, NightNews::same);
  EXPECT_EQ(report.runs[0].since_utc, past[1].started_utc);
  EXPECT_EQ(report.runs[1].news, NightNews::broke);
  EXPECT_EQ(report.runs[1].since_utc, report.runs[1].run.started_utc);
  ASSERT_EQ(report.changes.size(), 1U);
  EXPECT_EQ(report.changes[0].before, "8.4.11");
  EXPECT_EQ(report.outcome, NightOutcome::violated);
  EXPECT_EQ(exit_code_for(report), ExitCode::violated);
  const std::string text = night_text(report, Language::english);
  EXPECT_THAT(text, HasSubstr("b violated an expectation; it used to pass."));
  EXPECT_THAT(text, HasSubstr("drbd@prod: 8.4.11 became 8.4.12"));
}

TEST(Night, ASickClusterIsNoFailure) {
  NightReport report = night({});
  report.ended_by = NotRun::unwell;
  report.why = "prod: no answer on port 22";
  judge_night(report);
  EXPECT_EQ(report.outcome, NightOutcome::unwell);
  EXPECT_EQ(exit_code_for(report), ExitCode::unreachable);
  EXPECT_THAT(render(report),
              testing::AllOf(HasSubstr("NOT TESTED"), HasSubstr("no answer on port 22")));
}

TEST(Night, WithoutANetworkNothingIsSaidOfTheCluster) {
  NightReport report = night({});
  report.ended_by = NotRun::unreachable;
  judge_night(report);
  EXPECT_EQ(report.outcome, NightOutcome::unwell);
  EXPECT_EQ(exit_code_for(report), ExitCode::unreachable);
  EXPECT_THAT(pluck(bad_news(report), stored_spelling), ElementsAre("unreachable"));
  EXPECT_THAT(night_text(report, Language::english),
              HasSubstr("No node could be reached from here"));
}

TEST(Night, TheWorstDecides) {
  EXPECT_EQ(night({}).outcome, NightOutcome::idle);
  EXPECT_EQ(night({run("a", 6)}).outcome, NightOutcome::good);
  EXPECT_EQ(night({run("a", 6), run("b", 6, RunVerdict::inconclusive)}).outcome,
            NightOutcome::inconclusive);
  NightReport left = night({run("a", 6, RunVerdict::violated), run("b", 6, RunVerdict::dirty)});
  EXPECT_EQ(left.outcome, NightOutcome::dirty);
  NightReport owing = night({});
  owing.ended_by = NotRun::left_dirty;
  judge_night(owing);
  EXPECT_EQ(exit_code_for(owing), ExitCode::dirty);
}

TEST(Night, SaysWhatCouldNotBeJudged) {
  RunSummary unclear = run("a", 6, RunVerdict::inconclusive);
  unclear.not_judged = {"rpo", "converged"};
  NightReport report = night({unclear});
  EXPECT_THAT(night_text(report, Language::english),
              HasSubstr("could not be judged: rpo, converged"));
  EXPECT_EQ(night_from(Json::parse(render_json(report)), "night").runs[0].run.not_judged,
            unclear.not_judged);
  report.runs[0].run.aborted = "stopped by the user";
  EXPECT_THAT(night_text(report, Language::english),
              AllOf(HasSubstr("stopped by the user"), Not(HasSubstr("could not be judged"))));
}

TEST(Night, SlowerIsBadNewsAndNoViolation) {
  NightReport report = night({run("a", 6)}, {run("a", 2)});
  report.doubts = {{"a", 5, Verdict::fail}, {"b", 5, Verdict::pass}};
  judge_night(report);
  EXPECT_EQ(report.outcome, NightOutcome::slower);
  EXPECT_EQ(exit_code_for(report), ExitCode::pass);
  EXPECT_EQ(event_of(report), NotifyConfig::Event::bad);
  EXPECT_THAT(pluck(bad_news(report), stored_spelling), ElementsAre("a slower"));
  EXPECT_THAT(night_text(report, Language::english),
              testing::AllOf(HasSubstr("5 more runs confirm that it has become slower"),
                             HasSubstr("5 more runs were as fast as before")));
}

TEST(Night, IsReadBackAsItWas) {
  const testing_support::TempFolder folder;
  NightReport report = night({run("a", 6, RunVerdict::violated)}, {run("a", 2)});
  report.passed_over = {{"c", NotRun::not_possible, "no power control\nfor prod"}};
  report.ended_by = NotRun::stopped;
  report.doubts = {{"a", 5, Verdict::unknown}};
  report.night_before_cut = true;
  report.told = {{"ntfy", {parse_news("a violated")}}};
  report.not_told = {"mail"};
  report.night_before = "20261115T020000Z-night";
  const fs::path night_folder = folder.path() / report.night_id;
  ASSERT_TRUE(make_directories(night_folder));
  ASSERT_TRUE(write_report(night_folder, "night", report, Language::german));
  const auto back =
      night_from(Json::parse(read_file(night_folder / kNightFile).value()), night_folder);
  EXPECT_EQ(render_json(back), render_json(report));
}

TEST(Night, EverySentenceIsInTheCatalogue) {
  NightReport report = night({run("a", 6, RunVerdict::violated), run("b", 6)}, {run("a", 2)});
  report.nights_for_all = 9;
  report.night_before_cut = true;
  report.runs[0].longer_since_utc = report.runs[0].run.started_utc;
  report.doubts = {{"a", 5, Verdict::unknown}, {"a", 5, Verdict::fail}, {"a", 5, Verdict::pass}};
  for (const NotRun reason : {NotRun::over_budget, NotRun::never_fits, NotRun::window,
                              NotRun::stopped, NotRun::busy, NotRun::unwell, NotRun::unreachable,
                              NotRun::left_dirty, NotRun::not_possible, NotRun::not_begun}) {
    report.passed_over.push_back({"b", reason, {}});
    report.ended_by = reason;
    for (const std::string& text : {render(report, {Format::html, Language::marked}),
                                    render(report, {Format::console, Language::marked}),
                                    night_title(report, Language::marked)}) {
      auto words = mocks::unmarked_words(text);
      std::erase_if(words, [](const std::string& word) {
        return word == "a" || word == "b" || word == "home" || word == "became";
      });
      EXPECT_THAT(words, IsEmpty()) << name_of(reason);
    }
  }
}

TEST(NightRehearsal, ComesFirstAndOutsideTheBudget) {
  std::vector<Scenario> scenarios{scenario("a"), scenario("rehearsal", false)};
  EXPECT_THAT(names(night_turns(scenarios, {}, {})), ElementsAre("a"))
      << "the name alone is not enough";
  scenarios[1].faults[0].fault = "drbd.rehearse";
  const std::vector<NightTurn> turns = night_turns(scenarios, {run("rehearsal", 1)}, {});
  ASSERT_THAT(names(turns), ElementsAre("rehearsal", "a"));
  const NightBudget tiny{std::chrono::seconds(1), std::chrono::seconds(1)};
  EXPECT_EQ(why_not_now(turns[0], tiny, {}, {}), std::nullopt);
  EXPECT_EQ(why_not_now(turns[0], tiny, {}, std::chrono::seconds(1)), NotRun::window);
  EXPECT_EQ(nights_for_all({turns[0]}, tiny), 1);
}

TEST(NightRehearsal, FaultsComeAsRarelyAsAllowed) {
  const auto days_with_faults = [](NightsConfig::Faults allowed) {
    std::vector<NightReport> nights;
    std::vector<int> days;
    for (int day = 1; day <= 15; ++day) {
      NightReport night;
      night.runs = {night_run(run("rehearsal", day), {})};
      night.started_utc = night.runs[0].run.started_utc;
      if (faults_are_due(allowed, nights, night.started_utc)) {
        night.runs.push_back(night_run(run("a", day), {}));
        days.push_back(day);
      }
      nights.push_back(night);
    }
    return days;
  };
  EXPECT_EQ(days_with_faults(NightsConfig::Faults::nightly).size(), 15U);
  EXPECT_THAT(days_with_faults(NightsConfig::Faults::weekly), ElementsAre(1, 8, 15));
  EXPECT_THAT(days_with_faults(NightsConfig::Faults::monthly), ElementsAre(1));
  EXPECT_THAT(days_with_faults(NightsConfig::Faults::never), IsEmpty());
}

TEST(NightRehearsal, AStandbyThatCannotTakeOverIsTheHeadline) {
  RunSummary failed = run("rehearsal", 1, RunVerdict::violated);
  failed.rehearsal.emplace().could_take_over = false;
  failed.rehearsal->summary = "3 files are missing on mirror";
  NightReport night;
  night.ended_utc = failed.started_utc;
  night.runs = {night_run(failed, {})};
  judge_night(night);
  night = night_from(Json::parse(render(night, {Format::json})), "/runs/night");
  EXPECT_EQ(event_of(night), NotifyConfig::Event::bad);
  EXPECT_THAT(night_text(night, Language()), testing::StartsWith("The standby could not"));
  EXPECT_THAT(night_text(night, Language()), HasSubstr("3 files are missing"));
}

TEST(NightRehearsal, CoverageIsKeptAndReachesTheMetrics) {
  PastRehearsal found;
  found.compared_share = 0.25;
  found.differing_bytes = 4096;
  std::vector<RunSummary> past{run("rehearsal", 9), run("a", 10)};
  past[0].rehearsal = json_as<PastRehearsal>(json_of(found));
  NightReport night;
  night.cluster = "home";
  const std::string partly = render_night_metrics(night, past);
  EXPECT_THAT(partly, HasSubstr("ernstfall_disks_compared_ratio{cluster=\"home\"} 0.25\n"));
  EXPECT_THAT(partly, HasSubstr("ernstfall_disks_differing_bytes{cluster=\"home\"} 4096\n"));
  const char* const since = "ernstfall_disks_compared_timestamp_seconds{";
  EXPECT_THAT(partly, ::testing::Not(HasSubstr(since)));
  past[0].rehearsal->round_ms = 86'400'000;
  EXPECT_THAT(render_night_metrics(night, past),
              HasSubstr(fmt::format("{}cluster=\"home\"}} {}\n", since,
                                    parse_utc(past[0].started_utc).value() - 86'400)));
}

TEST(NightRehearsal, AMissingToolIsBadNewsOnlyIfNothingElseRan) {
  NightReport night;
  night.passed_over = {{"a", NotRun::not_due, ""}};
  judge_night(night);
  EXPECT_EQ(exit_code_for(night), ExitCode::pass);
  night.passed_over.push_back({"rehearsal", NotRun::not_possible, "no dmsetup"});
  judge_night(night);
  EXPECT_EQ(event_of(night), NotifyConfig::Event::bad);
  EXPECT_THAT(pluck(bad_news(night), stored_spelling), ElementsAre("rehearsal not-possible"));
  EXPECT_THAT(night_text(night, Language()), HasSubstr("no dmsetup"));
  night.runs = {night_run(run("b", 1), {})};
  judge_night(night);
  EXPECT_EQ(night.outcome, NightOutcome::good);
}

}  // namespace
}  // namespace ernstfall
