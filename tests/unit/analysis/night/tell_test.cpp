// tell_test: who is told of a night, and in which words.
#include "harness/analysis/night/tell.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/pages/night_message.h"
#include "reports/render.h"

namespace ernstfall::tell_test {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;

std::string utc_of(int day) {
  return fmt::format("2026-11-{:02}T02:00:00.000Z", day);
}

RunSummary run(const std::string& scenario, int day, RunVerdict verdict = RunVerdict::pass,
               Argv failed = {}) {
  RunSummary run;
  run.scenario = scenario;
  run.started_utc = utc_of(day);
  run.verdict = verdict;
  run.counts = verdict == RunVerdict::pass || verdict == RunVerdict::violated;
  run.failed = std::move(failed);
  return run;
}

NightReport night(const std::vector<RunSummary>& runs, const std::vector<RunSummary>& past = {},
                  Users users = Users::served) {
  NightReport night;
  night.cluster = "home";
  night.folder = "/runs/night";
  night.started_utc = night.ended_utc = utc_of(1);
  night.users = UsersState{users};
  for (const RunSummary& one : runs) night.runs.push_back(night_run(one, past));
  judge_night(night);
  return night;
}

NightReport ended_by(NotRun reason, Users users) {
  NightReport early = night({}, {}, users);
  early.ended_by = reason;
  judge_night(early);
  return early;
}

std::string title(const NightReport& night) {
  return night_title(night, Language::english);
}

NotifyConfig phone() {
  NotifyConfig notify;
  notify.kind = NotifyConfig::Kind::ntfy;
  notify.on = {NotifyConfig::Event::bad, NotifyConfig::Event::dirty};
  return notify;
}

// Nights as they follow each other, each with what it told; whether the phone heard of it.
std::vector<bool> heard(const NotifyConfig& who, std::vector<NightReport> nights,
                        std::size_t unreachable_in = 99) {
  std::vector<bool> heard;
  for (std::size_t i = 0; i < nights.size(); ++i) {
    const NightReport* before = i == 0 ? nullptr : &nights[i - 1];
    heard.push_back(is_told(who, "phone", nights[i], before));
    nights[i].told["phone"] =
        known_after("phone", nights[i], before, heard.back() && i != unreachable_in);
  }
  return heard;
}

TEST(NightTell, BadNewsOnlyAndOnce) {
  const NightReport good = night({run("a", 6)});
  const NightReport bad = night({run("a", 6, RunVerdict::violated)});
  const NightReport worse =
      night({run("a", 6, RunVerdict::violated), run("b", 6, RunVerdict::violated)});
  EXPECT_THAT(heard(phone(), {good, bad, bad, worse, bad, good, bad}),
              ElementsAre(false, true, false, true, false, false, true));
}

TEST(NightTell, AFailedNotificationIsRepeatedNextNight) {
  const NightReport bad = night({run("a", 6, RunVerdict::violated)});
  EXPECT_THAT(heard(phone(), {bad, bad, bad}, 0), ElementsAre(true, true, false));
}

TEST(NightTell, NewsOfAScenarioThatDidNotRunStaysKnown) {
  const NightReport bad = night({run("a", 6, RunVerdict::violated)});
  const NightReport other = night({run("b", 6)});
  EXPECT_THAT(heard(phone(), {bad, other, bad}), ElementsAre(true, false, false));
}

TEST(NightTell, AHeartbeatMonitorHearsOfEveryNight) {
  NotifyConfig check = phone();
  check.repeat = true;
  check.on.push_back(NotifyConfig::Event::good);
  const NightReport bad = night({run("a", 6, RunVerdict::violated)});
  EXPECT_THAT(heard(check, {night({run("a", 6)}), bad, bad, night({})}),
              ElementsAre(true, true, true, true));
}

TEST(NightTell, AStoppedNightNotifiesNobody) {
  NightReport stopped = night({run("a", 6, RunVerdict::inconclusive)});
  EXPECT_EQ(event_of(stopped), NotifyConfig::Event::bad);
  stopped.ended_by = NotRun::stopped;
  EXPECT_EQ(event_of(stopped), std::nullopt);
  stopped = night({run("a", 6, RunVerdict::violated)});
  stopped.ended_by = NotRun::stopped;
  EXPECT_EQ(event_of(stopped), NotifyConfig::Event::bad);
}

TEST(NightTell, ChangedIsBothWays) {
  NotifyConfig who = phone();
  who.on = {NotifyConfig::Event::changed};
  const NightReport good = night({run("a", 6)});
  const NightReport bad = night({run("a", 6, RunVerdict::violated)});
  EXPECT_THAT(heard(who, {good, bad, bad, good}), ElementsAre(false, true, false, true));
}

TEST(NightTell, AStopBySystemdIsTold) {
  NightReport stopped = night({run("a", 6)});
  stopped.ended_by = NotRun::stopped;
  stopped.was_terminated = true;
  EXPECT_THAT(heard(phone(), {stopped, stopped}), ElementsAre(true, true));
}

TEST(NightTell, WhatAnEarlierReleaseHasToldIsReadByItsKindAndStoredAsItWas) {
  using About = News::About;
  const Json told = Json::parse(R"({"phone": ["kill-prod fails:rpo", "my fault slower", "unwell",
      "users:cut-off", "headroom:prod:root-disk:/", "check:host.clock:prod:1a2b3c4d",
      "primary:mirror"]})");
  const NightReport read = night_from({{"told", told}}, {});
  EXPECT_THAT(
      read.told.at("phone"),
      ElementsAre(News{About::scenario, "kill-prod", "fails:rpo"},
                  News{About::scenario, "my fault", "slower"}, News{About::ending, "unwell"},
                  News{About::users, "cut-off"}, News{About::shortage, "prod:root-disk:/"},
                  News{About::finding, "host.clock:prod:1a2b3c4d"}, News{About::move, "mirror"}));
  EXPECT_EQ(Json::parse(render_json(read))["told"], told);
}

TEST(NightTell, AStoredNightKeepsWhatItsMessageIsDecidedBy) {
  NightReport stopped = ended_by(NotRun::stopped, Users::unknown);
  stopped.users = users_because(UsersReason::login_refused, {"401"});
  const auto stored = [&stopped] { return night_from(Json::parse(render_json(stopped)), {}); };
  EXPECT_EQ(stored().users.value().reason, UsersReason::login_refused);
  EXPECT_TRUE(was_stopped_by_hand(stored()));
  stopped.why = Msg::ni_terminated;
  EXPECT_FALSE(was_stopped_by_hand(stored()));
}

TEST(NightTell, HarmToUsersRepeatsAndEndsWithAnAllClear) {
  const NightReport good = night({run("a", 6)});
  for (const Users users : {Users::cut_off, Users::uploads_fail, Users::logins_fail,
                            Users::certificate_expired, Users::maintenance}) {
    const NightReport down = ended_by(NotRun::unwell, users);
    const NightReport blind = ended_by(NotRun::unreachable, Users::unknown);
    EXPECT_THAT(heard(phone(), {down, down, blind, good, good}),
                ElementsAre(true, true, true, true, false));
  }
}

TEST(NightTell, ThatNothingIsTestedRepeats) {
  for (const NotRun reason :
       {NotRun::window, NotRun::busy, NotRun::unwell, NotRun::postponed, NotRun::unreachable,
        NotRun::locked_out, NotRun::killed, NotRun::left_dirty, NotRun::not_begun}) {
    const NightReport early = ended_by(reason, Users::served);
    EXPECT_THAT(heard(phone(), {early, early}), ElementsAre(true, true)) << name_of(reason);
    EXPECT_NE(exit_code_for(early), ExitCode::pass) << name_of(reason);
    EXPECT_THAT(title(early), Not(HasSubstr("all is well"))) << name_of(reason);
  }
  NightReport off = night({});
  off.passed_over = {{"a", NotRun::not_due, ""}};
  EXPECT_THAT(heard(phone(), {off}), ElementsAre(false));
}

TEST(NightTell, EachCheckThatFailsForTheFirstTimeIsNews) {
  const RunSummary slow = run("a", 1, RunVerdict::violated, {"rto"});
  RunSummary lossy = run("a", 2, RunVerdict::violated, {"rto", "rpo"});
  lossy.lost = 5;
  const RunSummary stale = run("a", 3, RunVerdict::violated, {"rto", "stale-reads"});
  const std::vector nights{night({slow}), night({slow}, {slow}), night({lossy}, {slow}),
                           night({lossy}, {lossy}), night({stale}, {lossy})};
  EXPECT_THAT(heard(phone(), nights), ElementsAre(true, false, true, false, true));
  EXPECT_EQ(title(nights[1]), "home: users are served; a still fails");
  EXPECT_EQ(title(nights[2]), "home: users are served; 5 test files lost in a");
  EXPECT_THAT(night_text(nights[4], Language::english), HasSubstr("its last run: stale-reads"));
}

TEST(NightTell, AQuietWeekEndsWithASignOfLifeUnlessThatIsSwitchedOff) {
  NotifyConfig who = phone();
  NightReport good = night({run("a", 6)});
  good.heard_utc["phone"] = utc_of(1);
  const auto is_told_on = [&](int day) {
    good.started_utc = utc_of(day);
    return is_told(who, "phone", good, nullptr);
  };
  EXPECT_FALSE(is_told_on(8));
  who.on.push_back(NotifyConfig::Event::weekly);
  EXPECT_FALSE(is_told_on(7));
  EXPECT_TRUE(is_told_on(8));
  EXPECT_EQ(title(good), "home: users are served; all is well");
}

TEST(NightMessage, BeginsWithTheUsersAndEndsWithWhatToDoAndTheReport) {
  NightReport down = ended_by(NotRun::unwell, Users::cut_off);
  down.first_aid = "Start the service on prod";
  EXPECT_EQ(title(down), "home: users are cut off");
  EXPECT_THAT(night_text(down, Language::english),
              EndsWith("To do: Start the service on prod. For the commands, run ernstfall check\n"
                       "Report: /runs/night/night.html\n"));
  EXPECT_THAT(render(down),
              AllOf(HasSubstr("OUTAGE"), HasSubstr("To do: "), Not(HasSubstr("NOT TESTED"))));
  EXPECT_EQ(title(night({run("a", 6)}, {}, Users::unknown)),
            "home: unknown whether users are served; no test failed");
}

TEST(NightMessage, FitsAPhoneHoweverMuchWentWrong) {
  std::vector<RunSummary> runs;
  runs.reserve(40);
  for (int i = 0; i < 40; ++i)
    runs.push_back(run(fmt::format("scenario-{}", i), 6, RunVerdict::violated, {"rto", "rpo"}));
  runs.back().lost = 3;
  NightReport bad = night(runs);
  bad.why = std::string(5000, 'x');
  for (const Language language : {Language::english, Language::german})
    EXPECT_LT(night_text(bad, language).size(), 1200U);
  EXPECT_THAT(title(bad), HasSubstr("3 test files lost in scenario-39"));
}

TEST(NightMessage, NoLossIsClaimedOfFilesThatWereNotRead) {
  const RunSummary unread = summary_of(Json::parse(
      R"({"scenario": "a", "verdict": "inconclusive", "rpo": {"lost": 0, "unaudited": 22}})"));
  const NightReport stored = night_from(Json::parse(render_json(night({unread}))), "night");
  EXPECT_THAT(night_text(stored, Language::english), HasSubstr("unknown (22 not read back)"));
  EXPECT_THAT(render(stored, {Format::html}), HasSubstr("unknown (22 not read back)"));
}

}  // namespace
}  // namespace ernstfall::tell_test
