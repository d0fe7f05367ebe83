// rows_test: from what nodes say, and what searches found, to the rows of the page.
#include <gmock/gmock.h>

#include "harness/analysis/limits/measurements.h"
#include "harness/analysis/limits/ranges.h"
#include "harness/analysis/limits/read_nodes.h"
#include "harness/analysis/limits/searches.h"
#include "harness/commands/launch/scenario_check.h"
#include "harness/execution/suite/whole_price.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "reports/json/night_metrics.h"
#include "reports/render.h"
#include "tests/mocks/fake_root.h"
#include "tests/mocks/unknown_sections.h"
#include "tests/unit/analysis/remedy/remedy_testing.h"

namespace ernstfall::rows_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

LimitsReport report_of(const std::vector<Result<std::string>>& printed) {
  ClusterFacts facts{remedy_test::four_nodes()};
  for (const auto& text : printed)
    facts.nodes.emplace_back(facts.cluster.nodes[facts.nodes.size()].name, text);
  return limits_from(facts);
}

// dirac, atlas (the Primary), borg and curie; `more` replaces sections of atlas.
LimitsReport report_with(const std::string& more = "") {
  const std::string any =
      "== system-mounts\n/\n== system-0\n1000 500 0 0 100 90 0\n== memory\n2000 1000 0\n== "
      "processor\n2 0.5\n";
  const std::string plain = any + "== disk\n10 40 dm-1\n== end\n";
  return report_of(
      {plain, any + "== volume-0\n9e9 8e9 0 0 0 0 0\n" + more + "== end\n", plain, plain});
}

Limit row_of(const LimitsReport& report, const std::string& node, Resource resource) {
  for (const Limit& row : report.limits)
    if (row.node == node && row.resource == resource) return row;
  ADD_FAILURE() << node << " has no " << type_of(resource).name;
  return {};
}

TEST(LimitRows, ADiskEndsWhereTheKubeletEvictsAndTheTightestComesFirst) {
  EXPECT_EQ(exit_code_for(report_with()), ExitCode::pass);
  LimitsReport report = report_with("== system-0\n1000 120 50 150 100 90 5\n");
  put_tightest_first(report.limits);
  EXPECT_EQ(report.limits.front().origin, LimitOrigin::kubelet);
  EXPECT_EQ(report.limits.front().headroom(), 70);
  EXPECT_EQ(exit_code_for(report), ExitCode::violated)
      << "88 % of the disk, but 92 % of what may be used";
  EXPECT_THAT(render(report), HasSubstr("TIGHT   The tightest is root disk / on atlas: 92 % used"));
  EXPECT_THAT(
      render_night_metrics({}, {}, report.limits),
      HasSubstr(R"(limit_is_tight{cluster="",node="atlas",resource="root-disk",place="/"} 1)"));
}

TEST(LimitRows, WhatIsMissingNamesEachResourceWithoutALimitOnce) {
  const std::string page = join(words_of(on_one_line(render(report_with()))), " ");
  EXPECT_THAT(page, HasSubstr("no known limit yet: CPU, replication link"));
  EXPECT_THAT(page, Not(HasSubstr("dm-1, CPU")));
}

TEST(LimitRows, EachUnknownSectionMakesThePageInconclusive) {
  const std::string sections =
      "== system-mounts\n== system-0\n== volume-0\n== memory\n== processor\n== kubelet\n"
      "== capped\n== writeback\n== thin-pools\n";
  for (const auto& [section, changed] : mocks::with_each_section_unknown(sections)) {
    const LimitsReport report = report_with(changed.substr(sections.size()));
    EXPECT_EQ(exit_code_for(report), ExitCode::inconclusive) << section;
  }
}

TEST(LimitRows, MemoryHasALimitWithoutASearch) {
  EXPECT_EQ(row_of(report_with(), "atlas", Resource::memory).state(), Headroom::enough);
  EXPECT_EQ(row_of(report_with("== memory\n2000 100 0\n"), "atlas", Resource::memory).state(),
            Headroom::tight);
}

TEST(LimitRows, TheChartShowsTheDataVolumeHoweverEmptyItIs) {
  LimitsReport report = report_with("== volume-0\n9e9 9e9 0 0 0 0 0\n");
  put_tightest_first(report.limits);
  const std::string page = render(report, {Format::html});
  EXPECT_THAT(page.substr(0, page.rfind("What is missing")), HasSubstr("atlas: data volume"));
}

TEST(LimitRows, APoolsMetadataAndTheFullestReplicaCount) {
  const LimitsReport report = report_with(
      "== thin-pools\nvg-pool-tpool: 0 9 thin-pool 1 64/64 1/768 - rw\n== capped\n100 20 "
      "<web>\n100 95 <web>\n");
  EXPECT_EQ(row_of(report, "atlas", Resource::thin_pool).state(), Headroom::exceeded);
  EXPECT_EQ(row_of(report, "atlas", Resource::service_memory).headroom(), 5);
  EXPECT_THAT(render(report, {Format::html}), AllOf(HasSubstr("&lt;web"), Not(HasSubstr("<web"))));
}

TEST(LimitRows, WhatWasNotReadIsNeverRoom) {
  for (const char* defect : {"!! kubelet only root\n", "!! volume-0 it hangs\n",
                             "== memory\nmuch\n", "== memory\n", "!! thin-pools no\n"})
    EXPECT_EQ(exit_code_for(report_with(defect)), ExitCode::inconclusive) << defect;
  EXPECT_EQ(row_of(report_with("!! kubelet only root\n"), "atlas", Resource::root_disk).state(),
            Headroom::unknown);
  const auto away = fail(Errc::unreachable, "no route");
  EXPECT_THAT(render(report_of({away, away, away, away})),
              AllOf(HasSubstr("UNKNOWN"), HasSubstr("borg: no route")));
}

TEST(LimitRows, AKubeletEvictsLaterThanItDeletesImages) {
  testing_support::FakeRoot node;
  node.write("/var/lib/rancher/k3s/agent/any", "");
  EXPECT_EQ(
      node.said(
          "harness/foundation/node_scripts/kubelet.sh",
          "remember_kubelet_settings; kubelet_limit eviction-space 1000; kubelet_limit space 1000"),
      "50\n150\n");
}

Scenario shipped(const std::string& name) {
  return fit_scenario(read_scenario(name).value(), remedy_test::four_nodes()).value();
}

// Each result is how the search ended, and the level that held.
LimitsReport searched(const std::string& name,
                      const std::vector<std::pair<std::string, std::string>>& results,
                      const std::string& more = "") {
  const Scenario scenario = shipped(name);
  std::vector<PastSearch> past;
  past.reserve(results.size());
  for (const auto& [end, held] : results)
    past.push_back({{"s1", "runs/s1", "", name, "", "", end, held, ""}, scenario});
  LimitsReport report = report_with(more);
  add_searches(report.limits, past);
  missing_measurements(report, remedy_test::four_nodes(), past, {scenario},
                       {"--cluster", "my home.yaml"});
  return report;
}

TEST(LimitSearches, ALineReadsTheRightWayRoundAndOnlyAFinishedSearchCounts) {
  const std::string name = "threshold-home-bandwidth";
  EXPECT_EQ(row_of(searched(name, {}), "borg", Resource::line).command,
            "ernstfall run threshold-home-bandwidth --cluster 'my home.yaml'");
  EXPECT_FALSE(row_of(searched(name, {{"open", "8Mbit"}}), "borg", Resource::line).limit);
  const LimitsReport report = searched(name, {{"found", "2Mbit"}, {"open", "8Mbit"}});
  EXPECT_THAT(join(words_of(on_one_line(render(report, {.all = true}))), " "),
              AllOf(HasSubstr("works with 2 Mbit/s or more; you have 20 Mbit/s"),
                    HasSubstr("s1 is not finished"), HasSubstr("run --resume runs/s1")));
}

TEST(LimitSearches, LevelsBecomeTheRowsUnitAndOnlyOnTheirOwnNodeAndDisk) {
  const LimitsReport memory = searched("threshold-memory-prod", {{"found", "75%"}});
  EXPECT_EQ(row_of(memory, "atlas", Resource::memory).limit, 500);
  EXPECT_EQ(row_of(memory, "borg", Resource::memory).origin, LimitOrigin::size);
  const LimitsReport space = searched("threshold-data-space-prod", {{"found", "4MiB"}});
  EXPECT_EQ(row_of(space, "atlas", Resource::data_volume).limit, 4 << 20);
  EXPECT_EQ(row_of(space, "atlas", Resource::root_disk).limit, 0);
  EXPECT_EQ(
      row_of(searched("threshold-replica-disk", {{"found", "1s"}}), "borg", Resource::standby_disk)
          .headroom(),
      996);
}

TEST(LimitSearches, TheEndOfARangeIsNoLimit) {
  EXPECT_EQ(row_of(searched("threshold-replica-disk", {{"never-broke", "4ms"}}), "borg",
                   Resource::standby_disk)
                .state(),
            Headroom::unknown);
  EXPECT_EQ(
      row_of(searched("threshold-memory-prod", {{"never-broke", "40%"}}), "atlas", Resource::memory)
          .origin,
      LimitOrigin::size);
  const auto broken_at_once = [](const std::string& volume) {
    return row_of(searched("threshold-data-space-prod", {{"always-broke", ""}}, volume), "atlas",
                  Resource::data_volume)
        .state();
  };
  EXPECT_EQ(broken_at_once(""), Headroom::unknown);
  EXPECT_EQ(broken_at_once("== volume-0\n9e9 1e8 0 0 0 0 0\n"), Headroom::tight);
  const std::string kubelet = "== system-0\n1000 500 50 150 100 90 5\n";
  EXPECT_EQ(row_of(searched("threshold-root-space-prod", {{"never-broke", "1MiB"}}, kubelet),
                   "atlas", Resource::root_disk)
                .limit,
            50);
}

TEST(LimitSearches, ATwinTellsTheLineButNotTheMemory) {
  LimitsReport report = report_with();
  const auto on_twin = [](const std::string& name, const std::string& held) {
    return PastSearch{{"s1", "", "", name, "", "", "found", held, ""}, shipped(name), true};
  };
  add_searches(report.limits, {on_twin("threshold-home-bandwidth", "15Mbit"),
                               on_twin("threshold-home-bandwidth-photos", "400kbit"),
                               on_twin("threshold-memory-prod", "80%")});
  EXPECT_EQ(row_of(report, "borg", Resource::line).limit, 15e6);
  EXPECT_EQ(row_of(report, "atlas", Resource::memory).origin, LimitOrigin::size);
  EXPECT_THAT(render(report, {.all = true}),
              AllOf(HasSubstr("photos of 5 MB: works with 0.4 Mbit/s or more"),
                    HasSubstr("measured on a staging copy")));
}

PastSearch line_search(const std::string& name, const std::string& held) {
  return {{"s1", "", "", name, "", "", "found", held, ""}, shipped(name)};
}

TEST(LimitSearches, OneWhoseFolderIsGoneIsOnlyReplacedByItsLike) {
  std::vector past{line_search("threshold-home-bandwidth", "15Mbit"),
                   line_search("threshold-home-bandwidth-photos", "400kbit")};
  for (PastSearch& search : past) search.scenario.household.reset();
  const auto limit = [&past] {
    LimitsReport report = report_with();
    add_searches(report.limits, past);
    return row_of(report, "borg", Resource::line).limit;
  };
  EXPECT_EQ(limit(), 15e6);
  past.push_back(line_search("threshold-home-bandwidth", "10Mbit"));
  EXPECT_EQ(limit(), 10e6);
}

TEST(LimitSearches, AreMissingAgainWhenTheHouseholdChangesButNotWhenTheVolumeFills) {
  const auto is_missing = [](std::uint64_t video_bytes, int copy_minutes, double free_bytes) {
    Scenario today = shipped("threshold-home-bandwidth");
    today.household.value().bytes.back() = video_bytes;
    today.household.value().second_copy_max = std::chrono::minutes(copy_minutes);
    LimitsReport report = report_with(fmt::format("== volume-0\n200e9 {} 0 0 0 0 0\n", free_bytes));
    return !missing_measurements(report, remedy_test::four_nodes(),
                                 {line_search(today.name, "15Mbit")}, {today}, {})
                .empty();
  };
  EXPECT_FALSE(is_missing(200'000'000, 2, 100e9));
  EXPECT_FALSE(is_missing(200'000'000, 2, 300e6));
  EXPECT_TRUE(is_missing(900'000'000, 2, 100e9));
  EXPECT_TRUE(is_missing(50'000'000, 2, 100e9));
  EXPECT_TRUE(is_missing(200'000'000, 5, 100e9));
}

TEST(LimitSearches, AFolderOfScenariosGoesToACommandThatTakesIt) {
  LimitsReport report = report_with();
  missing_measurements(report, remedy_test::four_nodes(), {}, {shipped("threshold-home-bandwidth")},
                       {"--scenarios", "mine"});
  EXPECT_EQ(
      row_of(report, "borg", Resource::line).command,
      "ernstfall limits --measure --in-place --only threshold-home-bandwidth --scenarios mine");
}

TEST(LimitSearches, EveryNodesMemoryHasACommand) {
  EXPECT_THAT(row_of(searched("threshold-memory-prod", {}), "borg", Resource::memory).command,
              HasSubstr("--in-place --only threshold-memory-of-borg"));
}

std::string range_of(const std::string& name, const std::string& more = "") {
  const auto fitted = fit_search(shipped(name), report_with(more));
  return fitted ? fitted->threshold.value().from.text + ".." + fitted->threshold.value().to.text
                : fitted.error().what;
}

TEST(LimitRanges, FollowTheDiskTheMemoryAndTheLine) {
  EXPECT_EQ(range_of("threshold-data-space-prod", "== volume-0\n200e9 150e9 0 0 0 0 0\n"),
            "95.4MiB..18.6GiB");
  EXPECT_EQ(range_of("threshold-data-space-prod", "== volume-0\n90e6 80e6 0 0 0 0 0\n"),
            "9.54MiB..61MiB")
      << "with a video that fits";
  EXPECT_EQ(range_of("threshold-root-space-prod", "== system-0\n256e9 50e9 12.8e9 38.4e9 0 0 0\n"),
            "1MiB..5.76GiB")
      << "above the kubelet's limit";
  EXPECT_EQ(range_of("threshold-memory-prod"), "55%..98%");
  EXPECT_THAT(range_of("threshold-memory-prod", "== memory\n2000 100 0\n"),
              HasSubstr("too little left"));
  EXPECT_EQ(range_of("threshold-cpu-prod", "== processor\n8 1\n"), "1..256");
  EXPECT_EQ(range_of("threshold-home-bandwidth"), "5Mbit..50Mbit") << "a video needs 13 of the 20";
  EXPECT_EQ(range_of("threshold-home-bandwidth-photos"), "167kbit..20Mbit");
}

TEST(LimitRanges, ALevelOutlastsTheWritebackAndThePriceCountsEveryRun) {
  const Scenario search =
      fit_search(shipped("threshold-home-bandwidth"),
                 report_with("== writeback\n/proc/sys/vm/dirty_expire_centisecs:16500\n"))
          .value();
  EXPECT_EQ(search.varied_step().hold, std::chrono::minutes(3));
  const WholePrice price =
      whole_price(search, price_of(search, remedy_test::four_nodes(), {}, {})).value();
  EXPECT_EQ(price.runs, 8U);
  EXPECT_EQ(price.outage, 8 * std::chrono::minutes(3 + 5 * 2)) << "five videos, two minutes each";
  EXPECT_GT(price.bytes, 8 * 5 * 200e6);
}

}  // namespace
}  // namespace ernstfall::rows_test
