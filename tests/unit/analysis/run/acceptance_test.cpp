// acceptance_test: what an owner accepted changes whether a run is news, and nothing of what it is.
#include "harness/analysis/run/acceptance.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/night/tell.h"
#include "harness/analysis/run/to_accept.h"
#include "harness/analysis/status/status.h"
#include "reports/json/night_metrics.h"
#include "reports/pages/night_message.h"
#include "reports/render.h"
#include "tests/mocks/marked_words.h"
#include "tests/mocks/run_folder.h"
#include "tests/mocks/temp_folder.h"
#include "tests/unit/reports/report_testing.h"

namespace ernstfall {
namespace {

using report_testing::assembled;
using State = Acceptance::State;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

// Without a failover: users are cut off for 104.3 s, allowed are 60 s. Begun on 2026-11-23.
RunReport run_with(AcceptedOutcome accepted, const mocks::KillProd& kill = {},
                   const std::function<void(mocks::SyntheticRun&)>& change = {}) {
  mocks::SyntheticRun run = mocks::kill_prod(kill);
  accepted.scenario = "kill-prod";
  accepted.reason = "no fencing yet";
  if (accepted.until.empty()) accepted.until = "2027-06-01";
  run.cluster.accepted = {accepted};
  if (change) change(run);
  return assembled(run);
}

TEST(Acceptance, OnlyWorseIsNews) {
  const RunReport report = run_with({.rto_max = std::chrono::seconds(120)});
  ASSERT_TRUE(report.accepted);
  EXPECT_EQ(report.accepted->state, State::holds);
  EXPECT_EQ(report.verdict, RunVerdict::violated);
  EXPECT_EQ(report.cluster_class, ClusterClass::backup_like);
  EXPECT_EQ(report_testing::check_of(report, "rto").verdict, Verdict::fail);
  EXPECT_THAT(render(report),
              AllOf(HasSubstr("VIOLATED"), HasSubstr("accepted until 2027-06-01: no fencing yet")));
  const RunReport worse = run_with({.rto_max = std::chrono::seconds(100)});
  EXPECT_EQ(worse.accepted->state, State::worse);
  EXPECT_THAT(worse.accepted->worse, Contains("rto"));
}

TEST(Acceptance, LostWritesAreAcceptedByTheirNumber) {
  const mocks::KillProd lossy{.lost_writes = 3};
  EXPECT_THAT(run_with({.rto_max = std::chrono::seconds(120)}, lossy).accepted->worse,
              ElementsAre("rpo"));
  EXPECT_EQ(run_with({.rto_max = std::chrono::seconds(120), .lost_max = 2}, lossy).accepted->state,
            State::worse);
  EXPECT_EQ(run_with({.rto_max = std::chrono::seconds(120), .lost_max = 3}, lossy).accepted->state,
            State::holds);
}

TEST(Acceptance, EndsOnItsDay) {
  EXPECT_EQ(run_with({.rto_max = std::chrono::seconds(120), .until = "2026-11-24"}).accepted->state,
            State::holds);
  EXPECT_EQ(run_with({.rto_max = std::chrono::seconds(120), .until = "2026-11-23"}).accepted->state,
            State::ended);
}

// Whatever the limits are.
TEST(Acceptance, NoInvariantAndNoResidueIsAccepted) {
  const AcceptedOutcome everything{.rto_max = std::chrono::seconds(9999),
                                   .lost_max = 9999,
                                   .redundancy_max = std::chrono::seconds(9999)};
  const auto split = [](mocks::SyntheticRun& run) {
    for (const Source& source : run.history.sources)
      if (source.name == "drbd.state@mirror")
        run.history.events.push_back(
            {source.id, mocks::seconds_ns(117.5), std::string(kinds::kDrbdLine),
             "call helper name:r0 peer-node-id:0 conn-name:peer helper:split-brain"});
  };
  const RunReport report = run_with(everything, {}, split);
  EXPECT_EQ(report.accepted->state, State::worse);
  EXPECT_THAT(report.accepted->worse, Contains("no-split-brain"));
  EXPECT_FALSE(to_accept(report, "2026-11-23"));
  mocks::SyntheticRun dirty = mocks::kill_prod();
  dirty.cluster.accepted = {everything};
  dirty.cluster.accepted.front().scenario = "kill-prod";
  dirty.cluster.accepted.front().until = "2027-06-01";
  EXPECT_EQ(assembled(dirty, true).accepted->state, State::worse);
  const auto unproven = [](mocks::SyntheticRun& run) {
    report_testing::drop_events(run, kinds::kFaultConfirmed);
  };
  EXPECT_EQ(run_with(everything, {}, unproven).accepted->state, State::worse);
}

TEST(Acceptance, TheProposedEntryAcceptsItsOwnRunAndNoMuchWorseOne) {
  const mocks::KillProd kill{.lost_writes = 3};
  const auto entry = to_accept(assembled(mocks::kill_prod(kill)), "2026-08-31");
  ASSERT_TRUE(entry) << to_string(entry.error());
  EXPECT_EQ(entry->scenario, "kill-prod");
  EXPECT_EQ(entry->until, "2027-02-28");
  EXPECT_EQ(entry->lost_max, 4U);
  EXPECT_EQ(entry->redundancy_max, std::nullopt);
  EXPECT_THAT(entry->reason, AllOf(HasSubstr("mirror did not take over"), Not(HasSubstr(". "))));
  EXPECT_EQ(run_with(*entry, kill).accepted->state, State::holds);
  EXPECT_EQ(run_with(*entry, {.service_up_s = 165, .end_s = 190, .lost_writes = 3}).accepted->state,
            State::worse);
  const auto nothing = to_accept(assembled(mocks::kill_prod({.attended = true})), "2026-08-31");
  ASSERT_FALSE(nothing);
  EXPECT_THAT(nothing.error().what, HasSubstr("nothing to accept"));
}

// A run as its folder tells of it.
RunSummary past(const RunReport& report, int day) {
  const testing_support::TempFolder folder;
  EXPECT_TRUE(write_file_atomic(folder.path() / "result.json", render_json(report)));
  auto run = read_summary(folder.path());
  EXPECT_TRUE(run) << to_string(run.error());
  run->started_utc = "2026-11-" + std::to_string(23 + day) + "T02:00:00.000Z";
  run->folder = "/runs/kill-prod";
  run->run_id = run->started_utc.substr(0, 10) + "-kill-prod";
  return *run;
}

NightReport night_of(const RunSummary& run, const std::vector<RunSummary>& before) {
  NightReport night;
  night.cluster = "homelab";
  night.night_id = run.run_id + "-night";
  night.started_utc = run.started_utc;
  night.ended_utc = run.started_utc;
  night.runs = {night_run(run, before)};
  judge_night(night);
  return night;
}

// Red, accepted, green, worse: the phone rings on the first night and on the last.
TEST(Acceptance, ANightIsRedOnlyForWhatIsWorse) {
  const RunSummary red = past(assembled(mocks::kill_prod()), 0);
  const AcceptedOutcome by{.rto_max = std::chrono::seconds(120)};
  const RunSummary accepted = past(run_with(by), 1);
  const RunSummary worse = past(run_with(by, {.service_up_s = 150, .end_s = 170}), 2);
  std::vector<NightReport> nights{night_of(red, {}), night_of(accepted, {red}),
                                  night_of(worse, {red, accepted})};
  EXPECT_EQ(nights[0].outcome, NightOutcome::violated);
  EXPECT_EQ(nights[1].outcome, NightOutcome::good);
  EXPECT_EQ(exit_code_for(nights[1]), ExitCode::pass);
  EXPECT_EQ(nights[1].runs[0].news, NightNews::same);
  EXPECT_EQ(nights[2].outcome, NightOutcome::violated);
  EXPECT_EQ(nights[2].runs[0].news, NightNews::broke);
  EXPECT_THAT(night_text(nights[1], Language::english),
              AllOf(HasSubstr("no worse than you accepted: kill-prod"),
                    HasSubstr("VIOLATED kill-prod"), HasSubstr("no fencing yet")));
  EXPECT_THAT(night_text(nights[2], Language::english),
              AllOf(HasSubstr("worse than you accepted"), HasSubstr("accepted 2 min"),
                    Not(HasSubstr("used to pass")), Not(HasSubstr("scenario passed"))));
  NotifyConfig phone;
  phone.on = {NotifyConfig::Event::bad};
  std::vector<bool> heard;
  for (std::size_t i = 0; i < nights.size(); ++i) {
    const NightReport* before = i == 0 ? nullptr : &nights[i - 1];
    heard.push_back(is_told(phone, "phone", nights[i], before));
    nights[i].told["phone"] = known_after("phone", nights[i], before, heard.back());
  }
  EXPECT_THAT(heard, ElementsAre(true, false, true));
  EXPECT_THAT(render_night_metrics(nights[1], {red, accepted}),
              AllOf(HasSubstr("scenario_held{cluster=\"homelab\",scenario=\"kill-prod\"} 1"),
                    HasSubstr("scenario_accepted{cluster=\"homelab\",scenario=\"kill-prod\"} 1"),
                    HasSubstr("allowed_seconds{cluster=\"homelab\",scenario=\"kill-prod\"} 120")));
  EXPECT_THAT(render_night_metrics(nights[2], {red, accepted, worse}),
              HasSubstr("scenario_held{cluster=\"homelab\",scenario=\"kill-prod\"} 0"));
  EXPECT_THAT(render(nights[1]),
              HasSubstr("kill-prod: accepted until 2027-06-01: no fencing yet."));
  nights[0].runs[0].can_be_accepted = true;
  EXPECT_THAT(render(nights[0]), HasSubstr("ernstfall accept /runs/kill-prod"));
  for (const NightReport& night : nights) {
    const auto back = night_from(Json::parse(render_json(night)), night.night_id);
    EXPECT_EQ(render_json(back), render_json(night));
    auto words = mocks::unmarked_words(render(night, {Format::html, Language::marked}));
    std::erase_if(words, [](const std::string& word) {
      return std::string("accept runs kill-prod homelab no fencing yet availability rto")
                 .find(word) != std::string::npos;
    });
    EXPECT_THAT(words, IsEmpty());
  }
}

TEST(Acceptance, TheTrendShowsItAndIsNotAlarmed) {
  const RunSummary accepted = past(run_with({.rto_max = std::chrono::seconds(120)}), 1);
  const auto trend = [](const RunSummary& run) {
    return render(status_of({{"homelab", {run}}, run.started_utc}));
  };
  EXPECT_THAT(trend(accepted), AllOf(HasSubstr("No risk is known."), HasSubstr("VIOLATED"),
                                     HasSubstr("accepted until")));
  EXPECT_THAT(trend(past(assembled(mocks::kill_prod()), 1)),
              AllOf(HasSubstr("does not recover by itself in"), Not(HasSubstr("No risk"))));
}

}  // namespace
}  // namespace ernstfall
