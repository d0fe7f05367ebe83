// report_test: what every renderer makes of the report of a run.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <pugixml.hpp>

#include "harness/analysis/compare/compare_results.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/run_words.h"
#include "reports/render.h"
#include "reports/writers/text_width.h"
#include "tests/mocks/golden.h"
#include "tests/mocks/synthetic_run.h"
#include "tests/mocks/synthetic_runs.h"
#include "tests/unit/reports/report_testing.h"

namespace ernstfall {
namespace {

using report_testing::assembled;
using report_testing::check_of;
using testing::HasSubstr;
using testing::Not;

TEST(RunReportPages, MarkdownHasTheFiguresOfTheChartThatItCannotDraw) {
  RunReport report = assembled(mocks::kill_prod());
  report.sibling = mocks::sibling();
  const std::string page = render(report, {Format::markdown});
  EXPECT_THAT(page, HasSubstr("* attended: **"));
  EXPECT_THAT(page, HasSubstr("* unattended: **"));
  EXPECT_THAT(page, Not(HasSubstr("The line marks")));
}

TEST(RunReportPages, AreTheGoldenOnes) {
  const RunReport report = assembled(mocks::kill_prod());
  mocks::expect_golden("run/report.txt", render(report));
  mocks::expect_golden("run/report.md", render(report, {Format::markdown}));
  mocks::expect_golden("run/report.de.md", render(report, {Format::markdown, Language::german}));
  mocks::expect_golden("run/result.json", render_json(report));
  const History history = mocks::kill_prod().history;
  mocks::keep_page("run.html", render(report, {.format = Format::html, .history = &history}));
}

TEST(RunReportPages, SayWhyTheRunEndedEarlyInTheReadersLanguage) {
  RunReport report = assembled(mocks::kill_prod());
  report.aborted = recorded("the fault was not seen to take effect: no answer in 5.0 s");
  EXPECT_THAT(render(report, {Format::markdown, Language::german}),
              HasSubstr("die Wirkung der Störung wurde nicht beobachtet: keine Antwort in"));
}

std::string outage_in_english(std::optional<double> lower_ms, std::optional<double> upper_ms,
                              bool observed) {
  return outage_in(Language::english, {lower_ms, upper_ms, observed});
}

TEST(Words, MarginNeverPromisesMoreThanTheInterval) {
  EXPECT_EQ(outage_in_english(104'112, 104'310, true), "1 min 44.2 s ± 0.2 s");
  EXPECT_EQ(outage_in_english(104'101, 104'299, true), "1 min 44.2 s ± 0.1 s");
  EXPECT_EQ(outage_in_english(104'100, 104'390, true), "1 min 44.2 s ± 0.2 s");
  EXPECT_EQ(outage_in_english(0, 0, false), "not at all");
  EXPECT_EQ(outage_in_english(5000, std::nullopt, true), "at least 5.0 s, not recovered");
  EXPECT_EQ(outage_in_english(std::nullopt, std::nullopt, false), "unknown");
}

TEST(Console, FitsEightyColumnsAndAnswersFirst) {
  for (const bool attended : {false, true}) {
    const std::string text = render(assembled(mocks::kill_prod({.attended = attended})));
    for (const std::string& line : split(text, '\n')) EXPECT_LE(display_width(line), 80U) << line;
    EXPECT_EQ(text.find('\x1b'), std::string::npos);
    EXPECT_LT(text.find("users cut off"), text.find("Why:"));
  }
}

TEST(Console, ColourOnlyWhenAsked) {
  EXPECT_THAT(render(assembled(mocks::kill_prod()), {.colour = true}),
              HasSubstr("\x1b[1;31mVIOLATED"));
}

TEST(Rates, EveryReportSaysHowOftenTheServiceWasAskedAndWhy) {
  const mocks::SyntheticRun run = mocks::slow_service_run("less", mocks::kLateAnswers);
  const RunReport report = assembled(run);
  const Json rates = Json::parse(render_json(report))["rates"];
  EXPECT_EQ(rates["known"], true);
  EXPECT_EQ(rates["lowered"], true);
  EXPECT_EQ(rates["sources"][0], Json::parse(R"({"name": "webdav.write", "rate_hz": 1.2,
                                                 "wanted_hz": 5.0, "fixed": false})"));
  EXPECT_EQ(rates["limit"]["took_ms"], 2000);
  EXPECT_EQ(rates["limit"]["alone_ms"], 150);
  for (const std::string& text :
       {render(report, {Format::markdown}),
        render(report, {.format = Format::html, .history = &run.history})})
    EXPECT_THAT(text, HasSubstr("webdav.write 1.2 Hz instead of 5 Hz, http.get 2 Hz (fixed by the "
                                "scenario); the service cannot handle more: http.get took 2.0 s"));
  EXPECT_THAT(render(report), HasSubstr("1.2 Hz instead of 5 Hz"));
  EXPECT_THAT(render(report, {Format::markdown, Language::german}), HasSubstr("1,2 Hz statt 5 Hz"));
}

// Of an older run nothing is made up.
TEST(Rates, WithoutARecordThereIsNone) {
  const RunReport report = assembled(mocks::kill_prod());
  EXPECT_TRUE(Json::parse(render_json(report))["rates"].is_null());
  EXPECT_THAT(render(report, {Format::markdown}), Not(HasSubstr("equest rates")));
}

TEST(ResultJson, HoldsEverythingThatTheSchemaPromises) {
  const Json result = Json::parse(render_json(assembled(mocks::kill_prod())));
  EXPECT_EQ(result["schema_version"], 1);
  EXPECT_EQ(result["verdict"], "violated");
  EXPECT_EQ(result["class"], "backup-like");
  EXPECT_EQ(result["seed"], 71);
  EXPECT_EQ(result["versions"]["drbd@prod"], "8.4.11");
  for (const char* key : {"intended", "confirmed_at", "undone_at"})
    EXPECT_TRUE(result["fault"].contains(key));
  for (const char* key : {"lower_ms", "upper_ms", "probe_period_ms", "redundancy_restored_ms"})
    EXPECT_TRUE(result["rto"][key].is_number()) << key;
  for (const char* key : {"acknowledged", "lost", "indeterminate", "seconds"})
    EXPECT_TRUE(result["rpo"][key].is_number()) << key;
  ASSERT_EQ(result["checks"].size(), 6U);
  for (const Json& check : result["checks"]) {
    EXPECT_TRUE(check["name"].is_string() && check["verdict"].is_string() &&
                check["message"].is_string());
    EXPECT_TRUE(check["evidence"].is_array());
  }
}

// A node that nobody can fence is named, in every form of the report.
TEST(PowerControl, IsReportedForEveryNode) {
  mocks::SyntheticRun run = mocks::kill_prod();
  run.cluster.nodes[0].power.kind = PowerConfig::Kind::redfish;
  const RunReport report = assembled(run);
  ASSERT_EQ(report.power.size(), run.cluster.nodes.size());
  const Json result = Json::parse(render_json(report));
  EXPECT_EQ(result["power"][run.cluster.nodes[0].name], "redfish");
  EXPECT_EQ(result["power"]["mirror"], "none");
  const std::string words = "prod redfish; none: mirror, load";
  EXPECT_THAT(render(report, {Format::markdown}), HasSubstr("* power control: " + words));
  EXPECT_THAT(render(report, {.format = Format::html, .history = &run.history}), HasSubstr(words));
}

TEST(PowerControl, AVictimWithoutOneCannotBeFencedByAClusterManager) {
  mocks::SyntheticRun run = mocks::kill_prod();
  const auto fencing_step = [&] {
    const RunReport report = assembled(run);
    for (const Text& step : report.alternative.steps)
      if (step.english().find("power first") != std::string::npos) return step.english();
    return std::string("no such step");
  };
  EXPECT_THAT(fencing_step(), HasSubstr("power first (the cluster file names no power control"));
  run.cluster.nodes[0].power.kind = PowerConfig::Kind::netcup;
  EXPECT_THAT(fencing_step(), testing::EndsWith("power first"));
}

TEST(ResultJson, NotRecoveredIsNull) {
  const Json result = Json::parse(render_json(assembled(mocks::kill_prod({.service_up_s = 1000}))));
  EXPECT_TRUE(result["rto"]["upper_ms"].is_null());
  EXPECT_TRUE(result["rto"]["lower_ms"].is_number());
  EXPECT_EQ(result["rto"]["recovered_by"], "nobody");
}

TEST(ResultJson, TheSameHistoryGivesTheSameBytes) {
  const mocks::SyntheticRun run = mocks::kill_prod();
  EXPECT_EQ(render_json(assembled(run)), render_json(assembled(run)));
  EXPECT_EQ(render(assembled(run), {.format = Format::html, .history = &run.history}),
            render(assembled(run), {.format = Format::html, .history = &run.history}));
}

// Texts from nodes may hold anything.
mocks::SyntheticRun hostile_run() {
  mocks::SyntheticRun run = mocks::kill_prod();
  run.scenario.title = "</script><script>alert(1)</script> & \"quotes\" ]]> \x01";
  for (Sample& sample : run.history.samples)
    if (sample.outcome != Outcome::ok)
      sample.detail = "<img src=x onerror=alert(2)> ]]> \xff\xfe \x02|*_`";
  return run;
}

TEST(Junit, IsWellFormedCountsRightAndEscapes) {
  const RunReport report = assembled(hostile_run());
  const std::string xml = render_junit(report);
  pugi::xml_document document;
  ASSERT_TRUE(document.load_string(xml.c_str()));
  const pugi::xml_node suite = document.child("testsuites").child("testsuite");
  EXPECT_EQ(suite.attribute("tests").as_int(), 7);
  EXPECT_EQ(suite.attribute("failures").as_int(), 2);
  EXPECT_EQ(static_cast<int>(document.select_nodes("//failure").size()), 2);
  EXPECT_EQ(static_cast<int>(document.select_nodes("//testcase").size()), 7);
  EXPECT_EQ(xml.find('\x01'), std::string::npos);
  EXPECT_EQ(xml.find('\xff'), std::string::npos);
}

TEST(Junit, UnknownIsAnErrorNeverASuccess) {
  mocks::SyntheticRun run = mocks::kill_prod();
  std::erase_if(run.history.ledger,
                [](const LedgerRecord& r) { return r.step == LedgerStep::found; });
  const RunReport report = assembled(run);
  EXPECT_EQ(check_of(report, "rpo").verdict, Verdict::unknown);
  pugi::xml_document document;
  ASSERT_TRUE(document.load_string(render_junit(report).c_str()));
  EXPECT_TRUE(document.select_node("//testcase[@name='rpo']/error"));
}

TEST(Markdown, EscapesWhatWouldBecomeMarkup) {
  const std::string text = render(assembled(hostile_run()), {Format::markdown});
  EXPECT_THAT(text, Not(HasSubstr("<script>")));
  EXPECT_THAT(text, Not(HasSubstr("<img")));
}

TEST(Html, EscapesEverythingAndLoadsNothing) {
  const mocks::SyntheticRun run = hostile_run();
  const std::string html =
      render(assembled(run), {.format = Format::html, .history = &run.history});
  EXPECT_THAT(html, Not(HasSubstr("<script>alert")));
  EXPECT_THAT(html, Not(HasSubstr("<img")));
  EXPECT_THAT(html, HasSubstr("default-src 'none'"));
  for (const char* loads :
       {"src=\"http", "href=\"http", "url(http", "@import", "fetch(", "XMLHttpRequest"})
    EXPECT_THAT(html, Not(HasSubstr(loads)));
  EXPECT_THAT(html, HasSubstr("uPlot"));
}

TEST(Html, VerdictAndNumbersComeBeforeTheTimeline) {
  const mocks::SyntheticRun run = mocks::kill_prod();
  const std::string html =
      render(assembled(run), {.format = Format::html, .history = &run.history});
  const std::size_t timeline = html.find("id=\"timeline\"");
  for (const char* first : {"VIOLATED</span>", "BACKUP-LIKE</span>", "users cut off",
                            "acknowledged writes lost", "redundancy restored"})
    EXPECT_LT(html.find(first), timeline) << first;
}

TEST(CompareResults, NamesWhatDiffersAndIgnoresTheSibling) {
  const std::string stored = render_json(assembled(mocks::kill_prod()));
  EXPECT_TRUE(compare_results(stored, stored).empty());
  Json other = Json::parse(stored);
  other["rto"]["upper_ms"] = 1.5;
  other["checks"][2]["verdict"] = "fail";
  const std::string check = other["checks"][2]["name"];
  other["checks"].insert(other["checks"].begin(), Json{{"name", "added"}});
  other["class_reasons"][0]["evidence"] = "in other words";
  other["sibling"] = {{"scenario", "x"}};
  const std::vector<std::string> differences = compare_results(stored, other.dump());
  ASSERT_EQ(differences.size(), 4U);
  EXPECT_THAT(differences[0], HasSubstr(check + ".verdict: stored \"pass\", now \"fail\""));
  EXPECT_THAT(differences[1], HasSubstr("checks.added: stored null"));
  EXPECT_THAT(differences[2], HasSubstr("rto.upper_ms"));
  EXPECT_THAT(differences[3], HasSubstr("in other words"));
  EXPECT_EQ(compare_results("not json", stored).size(), 1U);
  Json earlier = Json::parse(stored);
  earlier.erase("latency");
  EXPECT_TRUE(compare_results(earlier.dump(), stored).empty()) << "a release before it was stored";
  earlier.erase("rpo");
  EXPECT_EQ(compare_results(earlier.dump(), stored).size(), 1U);
}

TEST(CompareResults, CountsTheDifferencesThatItLeavesOut) {
  const auto list_of = [](int value) {
    return Json{{"list", std::vector<int>(203, value)}}.dump();
  };
  const std::vector<std::string> differences = compare_results(list_of(1), list_of(2));
  ASSERT_EQ(differences.size(), 201U);
  EXPECT_EQ(differences.back(), "and 3 more");
}

}  // namespace
}  // namespace ernstfall
