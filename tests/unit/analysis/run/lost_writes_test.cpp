// lost_writes_test: whom a report accuses when acknowledged writes are lost: the service, or DRBD.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/run/advice.h"
#include "harness/foundation/core/json.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_canary.h"
#include "tests/mocks/synthetic_run.h"
#include "tests/unit/reports/report_testing.h"

namespace ernstfall {
namespace {

using report_testing::assembled;
using report_testing::check_of;
using testing::HasSubstr;
using testing::Not;

// Planted: a loss under protocol A and B, on DRBD 9 and 8.4; and what must not be accused.
class Protocol : public testing::Test {
 protected:
  static constexpr const char* kNine =
      "node: prod drbd-options resource \"r0\" connection net protocol";
  static constexpr const char* kEight = "node: mirror drbd-options resource r0 net protocol";
  static RunReport with(const mocks::SyntheticRun& run,
                        const std::map<std::string, std::string>& settings) {
    AssembleInput input{run.history, run.cluster, run.scenario, 71, false, "", {}};
    input.settings = settings;
    return assemble(input);
  }
  static std::string advice(const RunReport& report) {
    for (const Text& step : report.next_steps)
      if (step.english().find("set protocol C") != std::string::npos) return step.english();
    return "";
  }
  const mocks::SyntheticRun lost_ = mocks::kill_prod({.attended = true, .lost_writes = 3});
};

TEST_F(Protocol, ThatAcknowledgesTooEarlyIsNamedWhereDataWasLost) {
  EXPECT_THAT(advice(with(lost_, {{kNine, "A"}})),
              testing::AllOf(HasSubstr("resource r0 "), HasSubstr("net"),
                             HasSubstr("protocol A was recorded on prod)"),
                             HasSubstr("drbdadm adjust r0")));
  EXPECT_THAT(advice(with(lost_, {{kEight, "B"}})),
              HasSubstr("protocol B was recorded on mirror)"));
  EXPECT_THAT(advice(with(lost_, {{kNine, "A"}, {kEight, "A"}})),
              HasSubstr("protocol A was recorded on mirror, prod)"));
  EXPECT_THAT(advice(with(lost_, {{kNine, "C, A"}})), HasSubstr("protocol A was recorded on prod"))
      << "one connection of several";
  EXPECT_THAT(render(with(lost_, {{kNine, "A"}}), {Format::markdown, Language::german}),
              HasSubstr("für die DRBD-Ressource r0 Protokoll C einstellen (Abschnitt net; auf prod "
                        "war Protokoll A eingestellt)"));
}

TEST_F(Protocol, IsNotAccusedWithoutALossNorWhereItIsRight) {
  EXPECT_EQ(advice(with(mocks::kill_prod({.attended = true}), {{kNine, "A"}})), "");
  EXPECT_EQ(advice(with(lost_, {{kNine, "C"}, {kEight, "C"}})), "");
  EXPECT_EQ(advice(with(lost_, {{"node: prod sysctl net.ipv4.net protocol", "A"}})), "");
  EXPECT_EQ(advice(with(lost_, {})), "");
}

TEST_F(Protocol, ExplainsLostBlocksBetterThanASecondPromotion) {
  mocks::SyntheticRun run = mocks::kill_prod();
  mocks::add_canary(run, R"([["whole",0,139],["gone",140,149]])");
  const auto second = [](const RunReport& report) {
    return std::any_of(report.next_steps.begin(), report.next_steps.end(), [](const Text& step) {
      return step.english().find("promoted the second node") != std::string::npos;
    });
  };
  const RunReport early = with(run, {{kNine, "A"}});
  ASSERT_EQ(early.cluster_class, ClusterClass::unsafe);
  EXPECT_NE(advice(early), "");
  EXPECT_FALSE(second(early));
  EXPECT_TRUE(second(with(run, {{kNine, "C"}})));
}

TEST(Blocks, AStuckUploadOfOpenCloudMayNeedMoreThanTheUsualMountOptions) {
  mocks::SyntheticRun run = mocks::kill_prod({.lost_writes = 3});
  mocks::add_canary(run, R"([["whole",0,150],["empty",151,199]])");
  const auto advice = [&run](std::string_view product) {
    RunReport report = assembled(run);
    report.product = product;
    report.rpo.broken = 1;
    suggest(report, {}, run.cluster, {});
    return report.next_steps;
  };
  EXPECT_THAT(advice(kOpenCloudProduct), testing::Contains(HasSubstr("mount_options=sync")));
  // Without that filter, the command also takes the uploads that clients are still sending.
  EXPECT_THAT(advice(kOpenCloudProduct),
              testing::Contains(HasSubstr("OC_ASYNC_UPLOADS=false opencloud storage-users uploads "
                                          "sessions --processing --resume")));
  EXPECT_THAT(advice("Apache"), Not(testing::Contains(HasSubstr("mount_options=sync"))));
}

TEST(Blocks, IntactBlocksShowThatTheServiceLostTheWrites) {
  mocks::SyntheticRun run = mocks::kill_prod({.lost_writes = 3});
  mocks::add_canary(run, R"([["whole",0,150],["empty",151,199]])");
  const RunReport report = assembled(run);
  ASSERT_TRUE(report.blocks);
  EXPECT_EQ(report.blocks->acknowledged, 150U);
  EXPECT_EQ(report.blocks->lost.size(), 0U);
  EXPECT_EQ(report.blocks->indeterminate, 1U);
  EXPECT_EQ(report.rpo.lost, 3U);  // the service's, and no block among its writes
  EXPECT_EQ(check_of(report, "block-loss").verdict, Verdict::pass);
  EXPECT_EQ(check_of(report, "write-order").verdict, Verdict::pass);
  EXPECT_EQ(report.cluster_class, ClusterClass::backup_like);
  EXPECT_THAT(report.why, HasSubstr("DRBD did not lose them: it kept all 150 blocks"));
  EXPECT_THAT(report.next_steps, ::testing::Contains(HasSubstr("have the volume flushed")));
  EXPECT_THAT(report.not_measured, Not(::testing::Contains(HasSubstr("block canary"))));
  EXPECT_THAT(render(report), HasSubstr("acknowledged blocks lost   0 of 150 (order intact)"));
  EXPECT_THAT(render(report, {Format::markdown}),
              HasSubstr("acknowledged blocks lost: **0 of 150**"));
  EXPECT_THAT(render(report, {.format = Format::html, .history = &run.history}),
              HasSubstr("acknowledged blocks lost"));
  EXPECT_THAT(render(report, {.format = Format::html, .history = &run.history}),
              HasSubstr("order intact"));
  const Json blocks = Json::parse(render_json(report))["blocks"];
  EXPECT_EQ(blocks["lost"], 0);
  EXPECT_EQ(blocks["indeterminate"], 1);
  EXPECT_NEAR(blocks["last_before_ms"].get<double>(), 1100, 300);
  EXPECT_EQ(blocks["longest_write_ms"], 2.5);
}

TEST(Blocks, LostBlocksAreAlwaysUnsafeAndViolated) {
  mocks::SyntheticRun run = mocks::kill_prod({.attended = true});
  mocks::add_canary(run,
                    R"([["whole",0,99],["torn",100,100],["whole",101,149],["empty",150,199]])");
  const RunReport report = assembled(run);
  EXPECT_EQ(report.verdict, RunVerdict::violated);
  EXPECT_EQ(report.cluster_class, ClusterClass::unsafe);
  EXPECT_THAT(report.why, HasSubstr("so the volume is inconsistent"));
  EXPECT_THAT(render(report), HasSubstr("1 of 150 (order violated; 1 torn)"));
}

// A stale replica was promoted: what is missing is the end of what the first writer was told.
TEST(Blocks, ALaterWriterDoesNotTurnALostTailIntoADisorder) {
  mocks::SyntheticRun run = mocks::kill_prod({.attended = true});
  mocks::add_canary(run, R"([["whole",0,139],["empty",140,199]])");
  mocks::add_later_writer(run);
  const RunReport report = assembled(run);
  EXPECT_EQ(report.blocks->lost.size(), 10U);
  EXPECT_EQ(check_of(report, "write-order").verdict, Verdict::fail);
  EXPECT_THAT(report.why, HasSubstr("lost the last 10 of 151 acknowledged blocks, and the volume "
                                    "stayed in use without them"));
}

TEST(Blocks, UnauditedBlocksKeepTheClassUnknown) {
  mocks::SyntheticRun run = mocks::kill_prod({.attended = true});
  mocks::add_canary(run, "[]");
  const RunReport report = assembled(run);
  EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
  EXPECT_EQ(report.cluster_class, ClusterClass::unknown);
  EXPECT_THAT(render(report), HasSubstr("unknown (150 not read back)"));
}

TEST(Advice, AServiceThatDoesNotStartAfterACutComesBeforeAnyFailover) {
  const mocks::SyntheticRun run = mocks::kill_prod();
  RunReport report = assembled(run);
  drop_advice(report);
  report.rpo.cuts.own.does_not_start = 1;
  suggest(report, {}, run.cluster, {});
  EXPECT_THAT(report.next_steps.at(0).english(), HasSubstr("dioread_lock"));
}

TEST(Blocks, ARunWithoutACanaryIsJudgedAsBefore) {
  const RunReport report = assembled(mocks::kill_prod({.attended = true}));
  EXPECT_FALSE(report.blocks);
  EXPECT_EQ(report.cluster_class, ClusterClass::data_ha);
  EXPECT_TRUE(Json::parse(render_json(report))["blocks"].is_null());
  EXPECT_THAT(render(report), Not(HasSubstr("blocks lost")));
}

}  // namespace
}  // namespace ernstfall
