// measured_cost_test: a finding is told with what a run has measured of it, and only then.
#include "harness/analysis/table/measured_cost.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/lang/messages.h"
#include "reports/render.h"
#include "tests/mocks/temp_folder.h"
#include "tests/unit/analysis/check/lint_planted.h"
#include "tests/unit/analysis/check/lint_worlds.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using testing::HasSubstr;
using testing::Not;

const Json kOutage{{"lower_ms", 312'000}, {"upper_ms", 312'000}, {"outage_observed", true}};

class MeasuredCosts : public testing::Test {
 protected:
  // The newest last.
  void add_run(const std::string& scenario, Json result, bool counts = true) {
    const std::string id = scenario + "-" + std::to_string(past_.size());
    result.update({{"cluster", "home"},
                   {"scenario", scenario},
                   {"started", "2026-12-0" + std::to_string(past_.size() + 1) + "T02:00:00.000Z"},
                   {"verdict", counts ? "violated" : "inconclusive"}});
    ASSERT_TRUE(make_directories(temp_.path() / id));
    ASSERT_TRUE(write_file_atomic(temp_.path() / id / "result.json", result.dump()));
    const auto run = read_summary(temp_.path() / id);
    ASSERT_TRUE(run) << to_string(run.error());
    past_.push_back(*run);
  }
  // What is said of the rule, where its defect is planted.
  LintReport check(const std::string& rule) const {
    for (const auto& planted : testing_support::kPlanted) {
      if (planted.rule != rule) continue;
      testing_support::LintWorld world(planted.world);
      EXPECT_TRUE(world.plant(planted.node, planted.family, planted.from, planted.to));
      LintReport report = lint(world.facts(), {{rule}, false});
      EXPECT_EQ(report.outcomes.front().state, LintOutcome::State::found);
      add_measured_costs(report, past_);
      return report;
    }
    ADD_FAILURE() << rule << ": no defect is known";
    return {};
  }
  std::string measured(const std::string& rule) const {
    const LintReport report = check(rule);
    const auto& cost = report.outcomes.front().measured;
    return cost ? cost->what.english() : "";
  }
  fs::path folder() const { return temp_.path(); }

 private:
  testing_support::TempFolder temp_;
  std::vector<RunSummary> past_;
};

TEST_F(MeasuredCosts, AreSaidOfEachKindWithTheRunThatShowedThem) {
  add_run("no-power", {{"rto", kOutage}, {"faults", {{{"fault", "node.power-off"}}}}});
  for (const char* rule : {"drbd.unfenced", "drbd.protocol", "host.panic", "host.watchdog",
                           "drbd.io-error", "k8s.slow-failover"})
    EXPECT_EQ(measured(rule), "") << rule << ": that run says nothing of it";

  add_run("cut", {{"checks", {{{"name", "no-split-brain"}, {"verdict", "fail"}}}}});
  add_run("lose", {{"blocks", {{"lost", 3}, {"acknowledged", 496}}}});
  add_run("panic", {{"rto", kOutage}, {"faults", {{{"fault", "node.crash"}}}}});
  add_run("hang", {{"rto", kOutage}, {"faults", {{{"fault", "node.freeze"}}}}});
  add_run("disk", {{"rto", kOutage}, {"faults", {{{"fault", "disk.error"}}}}});
  add_run("move", {{"rto", kOutage}, {"phases", {{{"until", "evicted"}, {"lower_ms", 290'000}}}}});
  EXPECT_EQ(measured("drbd.unfenced"), "the two copies diverged");
  EXPECT_EQ(measured("drbd.protocol"), "3 of 496 acknowledged blocks were lost");
  for (const char* rule : {"host.panic", "host.watchdog", "drbd.io-error"})
    EXPECT_THAT(measured(rule), HasSubstr("users were cut off for 5 min 12")) << rule;
  EXPECT_THAT(measured("k8s.slow-failover"),
              testing::AllOf(HasSubstr("4 min 50"), HasSubstr("cut off for 5 min 12")));

  const LintReport report = check("drbd.protocol");
  const std::string run = (folder() / "lose-2").string();
  EXPECT_THAT(render(report), HasSubstr("measured: 3 of 496"));
  EXPECT_THAT(render(report, {Format::html, Language::german}),
              testing::AllOf(HasSubstr("gemessen: 3 von 496"), HasSubstr(run + "/report.html")));
  const Json json = Json::parse(render_json(report));
  EXPECT_EQ(json["rules"][0]["measured"]["run"], run);
  EXPECT_EQ(json["rules"][0]["measured"]["scenario"], "lose");
}

TEST_F(MeasuredCosts, OnlyTheNewestRunOfAScenarioThatCountsIsAsked) {
  const Json lost{{"blocks", {{"lost", 3}, {"acknowledged", 496}}}};
  add_run("lose", lost);
  EXPECT_NE(measured("drbd.protocol"), "");
  add_run("lose", {{"blocks", {{"lost", 0}, {"acknowledged", 500}}}});
  EXPECT_EQ(measured("drbd.protocol"), "") << "it is no longer so";
  add_run("lose", lost, false);
  EXPECT_EQ(measured("drbd.protocol"), "") << "that run proves nothing";
  add_run("other", lost);
  EXPECT_NE(measured("drbd.protocol"), "");
  fs::remove_all(folder() / "other-3");
  EXPECT_EQ(measured("drbd.protocol"), "") << "its folder is gone";
}

}  // namespace
}  // namespace ernstfall
