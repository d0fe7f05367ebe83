// memory_test: what was once there stays known, whatever becomes of the folders and of the file.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/status/status.h"
#include "harness/analysis/table/impact_estimate.h"
#include "harness/analysis/table/memory_file.h"
#include "harness/analysis/table/run_table.h"
#include "harness/execution/suite/suite_log.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/text.h"
#include "reports/render.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

class RunsFolder : public testing::Test {
 protected:
  fs::path root() const { return temp_.path(); }

  void write(const fs::path& file, const std::string& text) const {
    ASSERT_TRUE(make_directories((root() / file).parent_path()));
    ASSERT_TRUE(write_file_atomic(root() / file, text));
  }
  void write_run(const std::string& name, int day, double outage_ms = 41'000) const {
    const nlohmann::json result{
        {"run_id", fs::path(name).filename()},
        {"cluster", "home"},
        {"scenario", "kill-prod"},
        {"started", "2026-11-1" + std::to_string(day) + "T02:00:00.000Z"},
        {"duration_s", 180.5},
        {"verdict", "violated"},
        {"why", "nobody promotes mirror"},
        {"rto", {{"lower_ms", 40'000}, {"upper_ms", outage_ms}, {"outage_observed", true}}},
        {"latency", {{"before", {{"p50_ms", 20.5}}}, {"during", {{"p50_ms", 61.5}}}}},
        {"rpo", {{"lost", 3}, {"seen_on", "copy"}}},
        {"versions", {{"drbd@prod", "9.2.10"}}}};
    write(name + "/result.json", result.dump());
    write(name + "/cluster.yaml", "cluster: home\n");
    write(name + "/scenario.yaml", "faults: [{fault: node.power-off, hold: 30s}]\n");
  }
  RunTable recall(std::string* problem = nullptr) const {
    auto memory = Memory::open(root());
    EXPECT_TRUE(memory) << to_string(memory.error());
    if (problem != nullptr) *problem = memory->problem();
    auto known = memory->recall("home");
    EXPECT_TRUE(known) << to_string(known.error());
    return known.value_or(RunTable());
  }

 private:
  testing_support::TempFolder temp_;
};

std::vector<std::string> ids(const RunTable& known) {
  std::vector<std::string> ids;
  for (const RunSummary& run : known.runs) ids.push_back(run.run_id);
  return ids;
}

TEST_F(RunsFolder, WhatIsReadBackIsWhatTheFolderSays) {
  write_run("b", 2);
  write_run("a", 1);
  const RunTable known = recall();
  ASSERT_THAT(ids(known), ElementsAre("a", "b"));
  const RunSummary& run = known.runs[0];
  const RunSummary straight = read_summary(root() / "a").value();
  EXPECT_EQ(run.folder, straight.folder);
  EXPECT_EQ(run.verdict, RunVerdict::violated);
  EXPECT_TRUE(run.counts);
  EXPECT_EQ(run.why, straight.why);
  EXPECT_EQ(run.outage.upper_ms, 41'000);
  EXPECT_EQ(run.outage_allowed_ms, std::nullopt);
  EXPECT_EQ(run.latency_before_ms, 20.5);
  EXPECT_EQ(run.latency_during_ms, 61.5);
  EXPECT_EQ(run.lost, 3U);
  EXPECT_EQ(run.loss_seen, LossSeen::on_copy);
  EXPECT_EQ(run.duration_s, 180.5);
  EXPECT_EQ(run.settings->values, straight.settings->values);
  EXPECT_EQ(run.settings->values.at("version: drbd@prod"), "9.2.10");
  EXPECT_EQ(run.settings, known.runs[1].settings) << "shared, not copied";
}

TEST_F(RunsFolder, ADeletedRunIsStillKnown) {
  write_run("a", 1);
  write_run("b", 2);
  recall();
  fs::remove_all(root() / "a");
  const RunTable known = recall();
  ASSERT_THAT(ids(known), ElementsAre("a", "b"));
  EXPECT_EQ(known.runs[0].folder, "");
  fs::remove(root() / kMemoryFile);
  EXPECT_THAT(ids(recall()), ElementsAre("b")) << "made anew from what is there";
}

TEST_F(RunsFolder, AResultThatWasRecomputedIsReadAgain) {
  write_run("a", 1);
  recall();
  write_run("a", 1, 9000.25);
  EXPECT_EQ(recall().runs.at(0).outage.upper_ms, 9000.25);
}

TEST_F(RunsFolder, ADryRunKnowsAsMuchAndWritesNothing) {
  const auto dry = [this] { return ids(Memory::open(root(), true)->recall("home").value()); };
  write_run("a", 1);
  EXPECT_THAT(dry(), ElementsAre("a"));
  EXPECT_FALSE(fs::exists(root() / kMemoryFile));
  recall();
  fs::remove_all(root() / "a");
  write_run("b", 2);
  const std::string before = read_file(root() / kMemoryFile).value();
  EXPECT_THAT(dry(), ElementsAre("a", "b"));
  EXPECT_EQ(read_file(root() / kMemoryFile).value(), before);
}

TEST_F(RunsFolder, OnlyARunThatIsStillInTheFolderShowsSurvival) {
  write_run("runs/a", 1);
  RunSummary run = read_summary(root() / "runs/a").value();
  run.survived = true;
  const auto survived_on = [&](const char* runs) {
    return with_survival({}, {run}, "kill-prod", root() / runs).survived_on;
  };
  EXPECT_EQ(survived_on("runs"), "2026-11-11");
  EXPECT_EQ(survived_on("assessment"), "");
  run.folder.clear();
  EXPECT_EQ(survived_on("runs"), "");
}

// The trend was written by the last program with that format, from the same file.
TEST_F(RunsFolder, EveryColumnOfFormat5IsMigrated) {
  auto file = SqliteFile::open(root() / kMemoryFile);
  for (const std::string& statement :
       split(read_file("tests/golden/memory/e71c56b.sql").value(), '\n'))
    EXPECT_TRUE(statement.empty() || file->run(statement)) << statement;
  const Json before = read_json("tests/golden/memory/e71c56b-trend.json").value();
  const RunTable known = recall();
  EXPECT_EQ(Json::parse(render_json(trend_of(known, before["at"]))), before);
  EXPECT_EQ(known.runs.at(0).aborted.id, Msg::rec_stopped_by_user);
}

TEST_F(RunsFolder, ADamagedFileIsPutAside) {
  write_run("a", 1);
  write(kMemoryFile,
        "this is no file of SQLite, and as long as a header of one would have to be "
        "to be looked at: one hundred bytes");
  std::string problem;
  EXPECT_THAT(ids(recall(&problem)), ElementsAre("a"));
  EXPECT_THAT(problem, HasSubstr("memory.sqlite.damaged"));
  EXPECT_TRUE(fs::exists(root() / "memory.sqlite.damaged"));
  EXPECT_THAT(ids(recall(&problem)), ElementsAre("a"));
  EXPECT_EQ(problem, "");
}

TEST_F(RunsFolder, AFileOfALaterVersionIsLeftAlone) {
  write_run("a", 1);
  recall();
  auto file = SqliteFile::open(root() / kMemoryFile);
  ASSERT_TRUE(file);
  ASSERT_TRUE(file->run("PRAGMA user_version = 99"));
  std::string problem;
  EXPECT_THAT(ids(recall(&problem)), ElementsAre("a"));
  EXPECT_THAT(problem, HasSubstr("later version"));
  EXPECT_EQ(file->run("PRAGMA user_version")->at(0).at(0), "99");
}

// What a release has written, of runs whose folders are long gone.
TEST_F(RunsFolder, AFileOfAnEarlierReleaseIsReadWholeAndGoesOn) {
  const auto statements = read_file("tests/golden/memory/16dba31.sql");
  ASSERT_TRUE(statements);
  {
    auto file = SqliteFile::open(root() / kMemoryFile);
    ASSERT_TRUE(file);
    for (const std::string& statement : split(*statements, '\n'))
      EXPECT_TRUE(statement.empty() || file->run(statement)) << statement;
  }
  write_run("new", 1);
  for (int time = 0; time < 2; ++time) {
    std::string problem;
    const RunTable known = recall(&problem);
    EXPECT_EQ(problem, "");
    ASSERT_THAT(ids(known),
                ElementsAre("new", "20261224T155657Z-kill-atlas", "20261224T160059Z-slow-link"));
    EXPECT_EQ(known.runs[0].latency_during_ms, 61.5);
    EXPECT_EQ(known.runs[1].verdict, RunVerdict::violated);
    EXPECT_EQ(known.runs[1].outage.upper_ms, 51306.242550000002665);
    EXPECT_EQ(known.runs[1].lost, 56U);
    EXPECT_EQ(known.runs[1].latency_during_ms, std::nullopt);
    EXPECT_EQ(known.runs[2].settings->values.at("version: drbd@prod"), "9.2.10");
  }
}

TEST_F(RunsFolder, RepeatsCountAndTrialsOfASearchDoNot) {
  const auto begin = [](const char* kind) {
    return nlohmann::json{{"kind", "suite-begin"}, {"suite", kind}, {"scenario", "kill-prod"}};
  };
  write("five/suite.jsonl", begin("repeat").dump() + "\n");
  write_run("five/first", 1);
  write("search/suite.jsonl", begin("threshold").dump() + "\n");
  write_run("search/trial", 2);
  write("search/threshold.json", nlohmann::json{{"cluster", "home"},
                                                {"scenario", "threshold-delay"},
                                                {"started", "2026-11-12T02:00:00.000Z"},
                                                {"threshold",
                                                 {{"fault", "net.delay on mirror"},
                                                  {"vary", "delay"},
                                                  {"end", "found"},
                                                  {"last_held", {{"level", "120ms"}}},
                                                  {"first_failed", {{"level", "132ms"}}}}}}
                                     .dump());
  const RunTable known = recall();
  EXPECT_THAT(ids(known), ElementsAre("five/first"));
  ASSERT_THAT(known.thresholds, SizeIs(1));
  EXPECT_EQ(known.thresholds[0].held, "120ms");
  EXPECT_EQ(known.thresholds[0].vary, "net.delay on mirror: delay");
}

TEST_F(RunsFolder, ANightIsReadBackAsItWas) {
  NightReport night;
  night.night_id = "20261116T020000Z-night";
  night.cluster = "home";
  night.started_utc = "2026-11-16T02:00:00.000Z";
  night.told = {{"ntfy", {parse_news("a violated")}}};
  ASSERT_TRUE(make_directories(root() / night.night_id));
  ASSERT_TRUE(write_report(root() / night.night_id, "night", night, Language::english));
  recall();
  fs::remove_all(root() / night.night_id);
  const RunTable known = recall();
  ASSERT_THAT(known.nights, SizeIs(1));
  EXPECT_EQ(render_json(known.nights[0]), render_json(night));
  EXPECT_THAT(Memory::open(root())->recall("other")->nights, IsEmpty());
}

TEST(Memory, AFolderThatIsNotThereHasNothingAndIsNotMade) {
  const testing_support::TempFolder folder;
  auto memory = Memory::open(folder.path() / "runs");
  ASSERT_TRUE(memory);
  EXPECT_EQ(memory->problem(), "");
  EXPECT_THAT(memory->recall("home")->runs, IsEmpty());
  EXPECT_FALSE(fs::exists(folder.path() / "runs"));
}

// As `night` finds the runs of `assess`.
TEST_F(RunsFolder, RunsOfAnotherFolderStayKnownToo) {
  write_run("runs/a", 1);
  write_run("assessment/b", 2);
  const auto look = [this](bool also) {
    auto memory = Memory::open(root() / "runs");
    EXPECT_TRUE(memory);
    EXPECT_TRUE(memory->also(root() / (also ? "assessment" : "no-such-folder"), "home"));
    return memory->recall("home").value();
  };
  EXPECT_THAT(ids(look(false)), ElementsAre("a"));
  // Of another cluster: `trend` would ask which one is meant.
  write("assessment/x/result.json",
        R"({"cluster": "lab", "scenario": "kill-prod", "verdict": "pass"})");
  EXPECT_THAT(ids(look(true)), ElementsAre("a", "../assessment/b"));
  EXPECT_THAT(Memory::open(root() / "runs")->clusters().value(), ElementsAre("home"));
  const RunTable known = look(false);
  ASSERT_THAT(known.runs, SizeIs(2));
  EXPECT_TRUE(fs::exists(fs::path(known.runs[1].folder) / "result.json"));
  fs::remove_all(root() / "assessment");
  EXPECT_EQ(look(false).runs.at(1).folder, "");
  // There may be no runs beside it yet.
  write_run("assessment/c", 3);
  auto memory = Memory::open(root() / "none-yet");
  ASSERT_TRUE(memory && memory->also(root() / "assessment", "home"));
  EXPECT_TRUE(fs::exists(memory->recall("home")->runs.at(0).folder));
}

// As an assessment is made before there is any other run.
TEST_F(RunsFolder, RunsBesideAFolderThatIsNotThereAreFound) {
  write_run("assessment/a", 1);
  const fs::path before = fs::current_path();
  fs::current_path(root());
  auto memory = Memory::open("runs");
  ASSERT_TRUE(memory && memory->also("assessment", "home"));
  const auto known = memory->recall("home");
  fs::current_path(before);
  ASSERT_TRUE(known);
  ASSERT_THAT(known->runs, SizeIs(1));
  EXPECT_FALSE(known->runs[0].folder.empty());
}

TEST_F(RunsFolder, WhatWasAcceptedStaysKnown) {
  write_run("a", 1);
  auto result = nlohmann::json::parse(read_file(root() / "a/result.json").value());
  result["accepted"] = {{"state", "holds"}, {"reason", "no fencing yet"}, {"until", "2027-06-01"}};
  write("a/result.json", result.dump());
  EXPECT_TRUE(is_accepted(recall().runs.at(0).accepted));
  fs::remove_all(root() / "a");
  EXPECT_EQ(recall().runs.at(0).accepted->by.reason, "no fencing yet");
}

TEST_F(RunsFolder, TheTrendPutsAFailoverBesideThePredictionBeforeIt) {
  const auto write_with = [this](const std::string& name, int day, const char* patch) {
    write_run(name, day);
    auto result = nlohmann::json::parse(read_file(root() / name / "result.json").value());
    result.merge_patch(nlohmann::json::parse(patch));
    write(name + "/result.json", result.dump());
    recall();
    fs::remove_all(root() / name);
  };
  const char* rehearsal = R"({"scenario": "rehearsal", "rto": {"outage_observed": false},
    "checks": [{"name": "rehearsal", "verdict": "pass"}],
    "rehearsals": [{"predicted_outage_ms": 29000}, {"predicted_outage_ms": 9000}]})";
  write_with("a", 1, R"({"scenario": "renamed", "rto": {"recovered_by": "itself"},
    "faults": [{"fault": "node.power-off"}], "phases": [{"until": "promoted"}]})");
  write_with("b", 2, rehearsal);
  write_with("c", 3, R"({"rto": {"recovered_by": "operator"}, "phases": [
    {"until": "noticed by DRBD", "end_ms": 5000}, {"until": "operator begins", "end_ms": 15000},
    {"until": "promoted"}], "faults": [{"fault": "node.power-off"}]})");
  write_with("d", 4, R"({"rto": {"recovered_by": "undo"},
    "faults": [{"fault": "node.power-off"}], "phases": [{"until": "promoted"}]})");
  write_with("e", 5, rehearsal);
  // The standby lost its power, and nobody had to be promoted.
  write_with("f", 6,
             R"({"rto": {"recovered_by": "itself"}, "faults": [{"fault": "node.power-off"}]})");
  const TrendReport trend = trend_of({"home", recall().runs, {}, {}}, "2026-11-20T00:00:00Z");
  ASSERT_THAT(trend.rehearsals, SizeIs(2));
  EXPECT_EQ(trend.rehearsals[0].rehearsal->could_take_over, true);
  ASSERT_THAT(trend.failovers, SizeIs(2));
  EXPECT_EQ(trend.failovers[0].run.takeover_ms, 31'000);
  EXPECT_EQ(trend.failovers[0].predicted_utc, "2026-11-12T02:00:00.000Z");
  EXPECT_EQ(trend.failovers[1].predicted_ms, std::nullopt);
  ASSERT_THAT(trend.months, SizeIs(1));
  EXPECT_EQ(trend.months[0].outage_ms, 4 * 41'000);
  EXPECT_THAT(render(status_of({recall(), trend.now_utc}), {Format::html}), HasSubstr("29.0"));
  // The prediction for a pod that a person moves has no part of the wait, not even DRBD's.
  write_with("g", 7, R"({"rto": {"recovered_by": "operator"}, "phases": [
    {"until": "first failure", "end_ms": 1000}, {"until": "noticed by DRBD", "end_ms": 12000},
    {"until": "operator begins", "end_ms": 18000}, {"until": "promoted"}, {"until": "scheduled"}],
    "faults": [{"fault": "node.power-off"}]})");
  EXPECT_EQ(recall().runs.back().takeover_ms, 41'000 - 17'000);
}

}  // namespace
}  // namespace ernstfall
