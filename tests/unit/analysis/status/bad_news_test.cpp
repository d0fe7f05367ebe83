// bad_news_test: every combination of bad news, planted in an otherwise good cluster. The order of
// the plants is the oracle, and is written down here alone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/gate/gate.h"
#include "harness/analysis/night/tell.h"
#include "harness/analysis/status/status.h"
#include "reports/pages/night_message.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_run.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::bad_news_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

const Environment kToday{{"inventory: image", "today"}};

std::string utc_of(int day) {
  return fmt::format("2027-01-{:02}T02:00:00.000Z", day);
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
  // One in which every test has passed.
  NightReport night(NightReport tonight = {}) const {
    tonight.cluster = "home";
    tonight.started_utc = tonight.ended_utc = utc_of(2);
    tonight.users = UsersState{Users::served};
    tonight.runs = {night_run(Home().add("calm"), {})};
    judge_night(tonight);
    take_risks(tonight, standing_risks(table, seen));
    return tonight;
  }
  Assessment assessment() const {
    const auto made = std::make_shared<MadeWith>(MadeWith{{}, mocks::two_node_cluster(), {}});
    const auto row_of = [&made](const RunSummary& run) -> Row {
      const auto row = std::make_shared<RunRow>();
      static_cast<RunSummary&>(*row) = run;
      row->made_with = made;
      return row;
    };
    return assess_runs(pluck(table.runs, row_of), {}).value();
  }
  GateReport gate() const {
    GateReport report;
    report.rehearsal = {GateRehearsal::State::made, Verdict::pass};
    report.plan = plan_gate({}, table, Installed(kToday, {}), 1);
    report.risks = standing_risks(table, seen);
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

Home home_with(unsigned chosen) {
  Home home;
  home.add("calm");
  for (std::size_t i = 0; i < kPlants.size(); ++i)
    if (((chosen >> i) & 1U) != 0) kPlants.at(i).plant(home);
  return home;
}

Finding limits_finding(const Home& home) {
  LimitsReport report;
  report.limits = home.seen.limits;
  return page_of(report, {}).finding;
}

TEST(BadNews, AGoodClusterHasNone) {
  const Home home = home_with(0);
  EXPECT_THAT(home.risks(), IsEmpty());
  EXPECT_THAT(night_title(home.night(), Language::english), HasSubstr("all is well"));
  EXPECT_EQ(page_of(home.night(), {}).finding.tone, Tone::good);
  EXPECT_EQ(page_of(home.gate(), {}).finding.tone, Tone::good);
  EXPECT_EQ(limits_finding(home).tone, Tone::good);
}

TEST(BadNews, TheWorstLeadsEverywhere) {
  constexpr unsigned kOfLimits = 0b1001'0000;
  for (unsigned chosen = 1; chosen < 1U << kPlants.size(); ++chosen) {
    SCOPED_TRACE(chosen);
    const Home home = home_with(chosen);
    const auto has_worst = HasSubstr(kPlants.at(std::countr_zero(chosen)).words);
    EXPECT_THAT(home.risks().at(0).what.english(), has_worst);
    const NightReport night = home.night();
    EXPECT_THAT(split(night_text(night, Language::english), '\n').front(), has_worst);
    EXPECT_THAT(night_title(night, Language::english), Not(HasSubstr("all is well")));
    for (const Finding& finding : {page_of(night, {}).finding, page_of(home.gate(), {}).finding}) {
      EXPECT_THAT(finding.meaning.english(), has_worst);
      EXPECT_NE(finding.tone, Tone::good);
    }
    // An assessment asks about faults, and not about headroom.
    if (const unsigned of_runs = chosen & ~kOfLimits; of_runs != 0) {
      EXPECT_THAT(page_of(home.assessment(), {}).finding.meaning.english(),
                  HasSubstr(kPlants.at(std::countr_zero(of_runs)).words));
    }
    EXPECT_EQ(limits_finding(home).tone == Tone::good, (chosen & kOfLimits) == 0);
  }
}

TEST(BadNews, MoreOfItNeverImprovesTheGate) {
  std::vector<Verdict> outcomes;
  outcomes.reserve(1U << kPlants.size());
  for (unsigned chosen = 0; chosen < 1U << kPlants.size(); ++chosen)
    outcomes.push_back(home_with(chosen).gate().outcome);
  for (unsigned chosen = 0; chosen < outcomes.size(); ++chosen)
    for (std::size_t more = 0; more < kPlants.size(); ++more)
      EXPECT_GE(outcomes[chosen | 1U << more], outcomes[chosen]) << chosen << " and " << more;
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
  Home home = home_with(0b1001'0000);
  home.seen.findings = {{RiskWeight::error, "check:a", {Msg::risk_error, {"a"}}, Msg::do_plan}};
  ASSERT_TRUE(write_last_seen(runs.path(), "home", home.seen));
  EXPECT_THAT(clusters_last_seen(runs.path()), ElementsAre("home"));
  const Risks before = home.risks();
  home.seen = read_last_seen(runs.path(), "home");
  EXPECT_EQ(before.size(), 3U);
  EXPECT_EQ(json_of(home.risks()), json_of(before));
}

}  // namespace
}  // namespace ernstfall::bad_news_test
