// run_timeline_test: the timeline of a run: what its data keeps, and what the scripts of the page draw.
#include "reports/pages/run_timeline.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/foundation/core/json.h"
#include "reports/render.h"
#include "tests/mocks/page_scripts.h"
#include "tests/mocks/synthetic_run.h"
#include "tests/unit/reports/report_testing.h"

namespace ernstfall {
namespace {

using report_testing::assembled;
using testing::HasSubstr;
using testing::MatchesRegex;

TEST(ReportHtml, ItsScriptsDrawInEveryLanguage) {
  const mocks::SyntheticRun run = mocks::kill_prod();
  for (const Language language : {Language::english, Language::german})
    EXPECT_THAT(mocks::run_page_scripts(render(
                    assembled(run),
                    {.format = Format::html, .language = language, .history = &run.history})),
                MatchesRegex("1 charts, [1-9][0-9]* points, [0-9]+ alone, 6 gaps"));
}

// One that failed lies between the good ones: no line leads over it, however the buckets fall. The
// other gaps are the outage: of three probes, each with its smallest and its largest.
TEST(ReportHtml, ALineOfLatencyDoesNotLeadOverAFailure) {
  for (const double rate_hz : {0.7, 1.0, 3.0, 5.0}) {
    mocks::SyntheticRun run = mocks::kill_prod({.rate_hz = rate_hz});
    const auto of_writes = [&](const Sample& sample) {
      return run.history.sources[sample.source].name == "webdav.write" &&
             sample.scheduled > mocks::seconds_ns(10);
    };
    std::find_if(run.history.samples.begin(), run.history.samples.end(), of_writes)->outcome =
        Outcome::failed;
    EXPECT_THAT(mocks::run_page_scripts(
                    render(assembled(run), {.format = Format::html, .history = &run.history})),
                HasSubstr(" 8 gaps"))
        << rate_hz;
  }
}

// A question a second falls into every other bucket or less: its line must not vanish.
TEST(ReportHtml, TheLatencyOfASlowProbeIsDrawnAsALine) {
  const mocks::SyntheticRun run = mocks::kill_prod({.rate_hz = 1});
  EXPECT_THAT(mocks::run_page_scripts(
                  render(assembled(run), {.format = Format::html, .history = &run.history})),
              MatchesRegex("1 charts, [1-9][0-9]* points, 0 alone, 6 gaps"));
}

TEST(TimelineData, KeepsEveryChangeOfOutcomeAndEveryExtreme) {
  mocks::SyntheticRun run = mocks::kill_prod({.rate_hz = 100});
  SourceId write = 0;
  for (const Source& source : run.history.sources)
    if (source.name == "webdav.write") write = source.id;
  for (Sample& sample : run.history.samples) {
    if (sample.source != write) continue;
    if (sample.scheduled == mocks::seconds_ns(5))
      sample.outcome = Outcome::failed;  // one of 15,000
    if (sample.scheduled == mocks::seconds_ns(7))
      sample.ended = sample.scheduled + mocks::seconds_ns(1.5);
  }
  const Json data = Json::parse(timeline_json(assembled(run), run.history));
  for (const Json& probe : data["probes"]) {
    if (probe["name"] != "webdav.write") continue;
    bool found = false;
    for (const Json& span : probe["spans"])
      found = found || (span[0] == 5000.0 && span[2] == 2 && span[3] == 1);
    EXPECT_TRUE(found);
    double highest = 0;
    for (const Json& value : probe["high"])
      if (value.is_number()) highest = std::max(highest, value.get<double>());
    EXPECT_EQ(highest, 1500);
    EXPECT_LE(probe["high"].size(), kMaxBuckets + 1);
  }
}

TEST(TimelineData, EndsWhereTheWatchingEnded) {
  mocks::SyntheticRun run = mocks::kill_prod();
  const SourceId source = run.history.events.front().source;
  const double before = Json::parse(timeline_json(assembled(run), run.history))["duration"];
  run.history.events.push_back({source, mocks::seconds_ns(450), "clock.silent", "{}"});
  const RunReport report = assembled(run);
  EXPECT_EQ(report.duration_s, 450);
  EXPECT_EQ(Json::parse(timeline_json(report, run.history))["duration"], before);
}

TEST(TimelineData, ARehearsalIsNotCalledAFault) {
  const mocks::SyntheticRun run = mocks::kill_prod();
  RunReport report = assembled(run);
  EXPECT_FALSE(Json::parse(timeline_json(report, run.history)).contains("is_harmless"));
  report.rehearsals.resize(report.faults.size());
  const Json data = Json::parse(timeline_json(report, run.history));
  EXPECT_TRUE(data.value("is_harmless", false));
  EXPECT_EQ(data.at("words").at("after the fault"), "after the copy was made");
}

TEST(TimelineData, EndlessFlappingStaysBoundedAndKeepsTheFailures) {
  mocks::SyntheticRun run = mocks::kill_prod({.rate_hz = 200});
  std::size_t i = 0;
  for (Sample& sample : run.history.samples)
    sample.outcome = ++i % 2 == 0 ? Outcome::ok : Outcome::failed;
  const Json data = Json::parse(timeline_json(assembled(run), run.history));
  for (const Json& probe : data["probes"]) {
    EXPECT_LE(probe["spans"].size(), kMaxSpansPerProbe);
    bool bad = false;
    for (const Json& span : probe["spans"]) bad = bad || span[2] == 2;
    EXPECT_TRUE(bad);
  }
}

}  // namespace
}  // namespace ernstfall
