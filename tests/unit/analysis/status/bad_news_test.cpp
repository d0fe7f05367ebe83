// bad_news_test: every combination of bad news, planted in an otherwise good cluster. The order of
// the plants is the oracle, and is written down here alone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/gate/gate.h"
#include "harness/analysis/night/tell.h"
#include "harness/analysis/status/status.h"
#include "reports/pages/night_message.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_assessment.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::bad_news_test {
namespace {

using testing::Each;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

const Environment kToday{{"inventory: image", "today"}};

std::string utc_of(int day) {
  return fmt::format("2027-01-{:02}T02:00:00.000Z", day);
}

// A run of every fault that the class `ha` rests on.
const Rows& good_runs() {
  static const Rows kRuns = pluck(rows_of(mocks::recovering_runs()), [](const Row& run) -> Row {
    const auto copy = std::make_shared<RunRow>(*run);
    copy->settings = make_settings(kToday);
    return copy;
  });
  return kRuns;
}

struct Home {
  RunTable table{"home"};
  LastSeen seen{{}, {}, utc_of(1), {disk_with(80)}};

  static Limit disk_with(double free) {
    const FirstWarning in_time{"DiskFills", 3600};
    return {.node = "prod",
            .today = free,
            .total = 100,
            .limit = 0,
            .alerts = AlertVerdict{in_time, in_time}};
  }
  RunSummary& add(const std::string& scenario, const Argv& failed = {}, int day = 1) {
    RunSummary& run = table.runs.emplace_back();
    run.run_id = std::to_string(table.runs.size());
    run.scenario = scenario;
    run.started_utc = utc_of(day);
    run.settings = make_settings(kToday);
    run.counts = true;
    run.failed = failed;
    run.verdict = failed.empty() ? RunVerdict::pass : RunVerdict::violated;
    return run;
  }
  void add_cuts(double lost, int day = 1) {
    PastRehearsal& rehearsal = add("rehearsal", {}, day).rehearsal.emplace();
    rehearsal.could_take_over = true;
    rehearsal.cut_acknowledged = 130;
    rehearsal.cut_lost = lost;
  }

  Risks risks() const { return status_of({table, utc_of(2), seen}).risks; }
  Risks standing() const { return risks_of_cluster(table, seen, utc_of(2)).standing; }
  // Unless it has made all runs itself, every one of its tests has passed.
  NightReport night(NightReport tonight = {}, bool has_made_runs = false) const {
    tonight.cluster = "home";
    tonight.started_utc = tonight.ended_utc = utc_of(2);
    tonight.users = UsersState{Users::served};
    tonight.runs = {night_run(Home().add("calm"), {})};
    if (has_made_runs)
      for (const RunSummary& run : table.runs) tonight.runs.push_back(night_run(run, {}));
    judge_night(tonight);
    take_risks(tonight, standing());
    return tonight;
  }
  Assessment assessment() const {
    const auto made = std::make_shared<MadeWith>(*good_runs().front()->made_with);
    made->cluster.accepted_risks = seen.accepted;
    Rows runs = good_runs();
    for (const RunSummary& run : table.runs) {
      const auto row = std::make_shared<RunRow>();
      static_cast<RunSummary&>(*row) = run;
      row->made_with = made;
      for (const std::string& check : run.failed)
        row->checks.push_back({check, Verdict::fail, "planted", {}});
      runs.push_back(row);
    }
    return assess_runs(runs, {}).value();
  }
  LimitsReport limits() const {
    LimitsReport report;
    report.read_utc = utc_of(2);
    report.limits = seen.limits;
    report.accepted_risks = seen.accepted;
    return report;
  }
  GateReport gate() const {
    GateReport report;
    report.rehearsal = {GateRehearsal::State::made, Verdict::pass};
    report.plan = plan_gate({}, table, Installed(kToday, {}), 1);
    report.risks = standing();
    judge_gate(report);
    return report;
  }
};

struct Plant {
  const char* words;
  void (*plant)(Home&);
};
// The worst first.
const std::array<Plant, 8> kPlants{{
    {"data", [](Home& home) { home.add("split", {"no-split-brain"}); }},
    {"did not start again after 7 of 20",
     [](Home& home) {
       home.add("cut").cuts = CountedCuts{"", {.whole = 13, .does_not_start = 7}};
     }},
    {"lost 73 of 130", [](Home& home) { home.add_cuts(73); }},
    {"could not have taken over",
     [](Home& home) { home.add("standby").rehearsal.emplace().could_take_over = false; }},
    {"close to its limit",
     [](Home& home) { home.seen.limits.insert(home.seen.limits.begin(), Home::disk_with(5)); }},
    {"does not recover by itself", [](Home& home) { home.add("kill").survived = false; }},
    {"slow", [](Home& home) { home.add("slow", {"rto"}); }},
    {"Nobody is warned in time", [](Home& home) { home.seen.limits.back().alerts->fast = {}; }},
}};

constexpr unsigned kLosesUploads = 1U << 2U;
constexpr unsigned kTight = 1U << 4U;
constexpr unsigned kStaysDown = 1U << 5U;
constexpr unsigned kNoAlert = 1U << 7U;
constexpr unsigned kOfLimits = kTight | kNoAlert;

Home home_with(unsigned chosen) {
  Home home;
  home.add("calm");
  for (std::size_t i = 0; i < kPlants.size(); ++i)
    if (((chosen >> i) & 1U) != 0) kPlants.at(i).plant(home);
  return home;
}

// Of night, gate, limits and assess.
std::array<Finding, 4> headlines_of(const Home& home) {
  return {page_of(home.night(), {}).finding, page_of(home.gate(), {}).finding,
          page_of(home.limits(), {}).finding, page_of(home.assessment(), {}).finding};
}

// Likewise; 0 for a pass, 1 for no answer, and 2 for a failure.
std::array<int, 4> exit_ranks_of(const Home& home) {
  const auto rank = [](ExitCode code) {
    return std::map<int, int>{{0, 0}, {2, 1}, {1, 2}}.at(static_cast<int>(code));
  };
  return {rank(exit_code_for(home.night({}, true))), rank(exit_code_for(home.gate().outcome)),
          rank(exit_code_for(home.limits())), rank(exit_code_for(home.assessment()))};
}

TEST(BadNews, AGoodClusterHasNone) {
  const Home home = home_with(0);
  EXPECT_THAT(home.risks(), IsEmpty());
  EXPECT_THAT(night_title(home.night(), Language::english), HasSubstr("all is well"));
  EXPECT_THAT(headlines_of(home), Each(Field(&Finding::tone, Tone::good)));
  EXPECT_THAT(exit_ranks_of(home), Each(0));
}

TEST(BadNews, TheWorstLeadsEverywhere) {
  for (unsigned chosen = 1; chosen < 1U << kPlants.size(); ++chosen) {
    SCOPED_TRACE(chosen);
    const Home home = home_with(chosen);
    const auto has_worst = HasSubstr(kPlants.at(std::countr_zero(chosen)).words);
    EXPECT_THAT(home.risks().at(0).what.english(), has_worst);
    const NightReport night = home.night();
    EXPECT_THAT(split(night_text(night, Language::english), '\n').front(), has_worst);
    EXPECT_THAT(night_title(night, Language::english), Not(HasSubstr("all is well")));
    const auto [of_night, of_gate, of_limits, of_assess] = headlines_of(home);
    for (const Finding& finding : {of_night, page_of(home.night({}, true), {}).finding, of_gate}) {
      EXPECT_THAT(finding.meaning.english(), has_worst);
      EXPECT_NE(finding.tone, Tone::good);
    }
    // An assessment asks about faults, and `limits` about headroom.
    if (const unsigned of_runs = chosen & ~kOfLimits; of_runs != 0) {
      EXPECT_THAT(of_assess.meaning.english(),
                  HasSubstr(kPlants.at(std::countr_zero(of_runs)).words));
      EXPECT_NE(of_assess.tone, Tone::good);
    }
    const bool is_tight = (chosen & kTight) != 0;
    const bool lacks_alert = (chosen & kNoAlert) != 0;
    EXPECT_EQ(of_limits.word, is_tight ? "TIGHT" : lacks_alert ? "NO WARNING" : "ROOM LEFT");
  }
}

TEST(BadNews, MoreOfItNeverImprovesAnExitCode) {
  std::vector<std::array<int, 4>> ranks;
  ranks.reserve(1U << kPlants.size());
  for (unsigned chosen = 0; chosen < 1U << kPlants.size(); ++chosen)
    ranks.push_back(exit_ranks_of(home_with(chosen)));
  EXPECT_THAT(ranks.back(), Each(2));
  for (unsigned chosen = 0; chosen < ranks.size(); ++chosen)
    for (std::size_t more = 0; more < kPlants.size(); ++more)
      EXPECT_THAT(ranks[chosen | 1U << more], testing::Pointwise(testing::Ge(), ranks[chosen]))
          << chosen << " and " << more;
}

TEST(BadNews, AnAcceptedRiskLeavesTheHeadlinesUntilItsDay) {
  Home home = home_with(kLosesUploads | kStaysDown | kNoAlert);
  for (const char* subject : {"power-cut", "test:kill", "alerts"})
    home.seen.accepted.push_back({subject, "no money", "2027-01-03"});
  EXPECT_THAT(headlines_of(home), Each(Field(&Finding::tone, Tone::good)));
  EXPECT_THAT(render(status_of({home.table, utc_of(2), home.seen}), {Format::markdown}),
              testing::ContainsRegex("Accepted risks[^#]*lost 73 of 130[^#]*no money"));
  EXPECT_EQ(status_of({home.table, utc_of(3), home.seen}).risks.size(), 3U);
}

TEST(BadNews, AnAcceptanceHidesNeitherWorseNewsNorAViolation) {
  Home home = home_with(kLosesUploads);
  home.seen.accepted = {{"power-cut", "", "2027-06-01"}, {"test:kill", "", "2027-06-01"}};
  home.add("cut").cuts = CountedCuts{"", {.does_not_start = 1}};
  home.add("kill", {"rto"}).survived = false;
  EXPECT_THAT(pluck(home.risks(), &Risk::weight),
              ElementsAre(RiskWeight::does_not_start, RiskWeight::fails_test));
}

TEST(BadNews, AnAcceptedRehearsalStillTellsWhatItsCutsLost) {
  Home home = home_with(kLosesUploads);
  home.table.runs.back().accepted.emplace().state = Acceptance::State::holds;
  EXPECT_THAT(pluck(home.risks(), &Risk::weight), ElementsAre(RiskWeight::loses_uploads));
}

TEST(BadNews, AnOutageIsShownAsWideAsItWasSeenEvenWithoutAVerdict) {
  Home home;
  RunSummary& run = home.add("throttle");
  run.counts = false;
  run.verdict = RunVerdict::inconclusive;
  run.outage = {3'347, 28'453, true};
  EXPECT_THAT(render(status_of({home.table, utc_of(2)}), {Format::markdown}),
              HasSubstr("| 3 s to 28 s (seen in a run without a verdict) |"));
}

TEST(BadNews, AFailedStartStandsInTheRowOfItsFault) {
  Home home;
  home.add("cut").cuts = CountedCuts{"", {.whole = 1, .does_not_start = 1}};
  EXPECT_THAT(render(status_of({home.table, utc_of(2)}), {Format::markdown}),
              testing::ContainsRegex("\n\\| cut \\|[^\n]*did not start again after 1 of 2"));
}

TEST(BadNews, IsToldWhenItIsNewOrWorse) {
  NotifyConfig phone;
  phone.on = {NotifyConfig::Event::bad};
  Home home = home_with(0);
  NightReport before = home.night();
  const auto is_told_tonight = [&] {
    NightReport night = home.night(before);
    const bool told = is_told(phone, "phone", night, &before);
    night.told["phone"] = known_after("phone", night, &before, told);
    before = night_from(Json(json_of(night)), "night");
    return told;
  };
  EXPECT_FALSE(is_told_tonight());
  home.add_cuts(73);
  EXPECT_TRUE(is_told_tonight());
  home.add_cuts(60);
  EXPECT_FALSE(is_told_tonight());
  home.add("cut").cuts = CountedCuts{"", {.does_not_start = 1}};
  EXPECT_TRUE(is_told_tonight());
}

TEST(BadNews, OutlivesGoodRepeatsAndChangesUntilARunOnTheNewInventoryIsGood) {
  Home home;
  home.add_cuts(73);
  home.add_cuts(0, 2);
  EXPECT_EQ(home.risks().at(0).run_id, "1");
  const SharedSettings changed = make_settings({{"inventory: image", "new"}});
  home.add("rehearsal", {}, 3).rehearsal.emplace();  // without a power cut
  home.table.runs.back().settings = changed;
  EXPECT_TRUE(home.risks().at(0).is_outdated);
  home.add_cuts(0, 4);
  home.table.runs.back().settings = changed;
  EXPECT_THAT(home.risks(), IsEmpty());
}

TEST(BadNews, WhatWasSeenOnTheNodesIsReadBack) {
  const testing_support::TempFolder runs;
  Home home = home_with(kOfLimits);
  home.seen.accepted = {{"alerts", "Grafana has them", "2027-06-01"}};
  home.seen.findings = {{RiskWeight::error, "check:a", {Msg::risk_error, {"a"}}, Msg::do_plan}};
  ASSERT_TRUE(write_last_seen(runs.path(), "home", home.seen));
  EXPECT_THAT(clusters_last_seen(runs.path()), ElementsAre("home"));
  const Risks before = home.risks();
  home.seen = read_last_seen(runs.path(), "home");
  EXPECT_EQ(before.size(), 2U);
  EXPECT_EQ(json_of(home.risks()), json_of(before));
}

}  // namespace
}  // namespace ernstfall::bad_news_test
