// dying_service_test: a service that keeps ending is named, with its reason and the way out.
#include "harness/analysis/check/dying_service.h"

#include <gmock/gmock.h>

#include "harness/analysis/check/outage_state.h"
#include "harness/analysis/outage/unattended.h"
#include "harness/foundation/core/text.h"
#include "harness/input/cluster/command_line.h"
#include "tests/unit/analysis/check/lint_worlds.h"

namespace ernstfall::dying_service_test {
namespace {

using testing::Contains;
using testing::ContainsRegex;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

Situation outage_with(const std::string& told) {
  testing_support::LintWorld world("home");
  world.cluster().service.emplace().url = "https://cloud.example/";
  world.cluster().service->units = {"cloud.service"};
  world.service().page = 503;
  ClusterFacts facts = world.facts();
  facts.dying = NodeFacts("prod", told + "== end\n");
  return situation_of(facts);
}

Argv commands_of(const Situation& seen) {
  Argv lines;
  for (const Procedure& procedure : seen.procedures)
    for (const OperatorStep& step : procedure.steps) lines.push_back(as_typed(step.run));
  return lines;
}

TEST(DyingService, IsNamedWithItsLastWords) {
  const Situation seen =
      outage_with("== restarts\ncloud.service 11\n== last-words-cloud.service\npanic: no {0}\n");
  EXPECT_EQ(seen.advice.which, outage::Case::service_dies);
  EXPECT_EQ(sentences(seen.advice.reasons).english(),
            "cloud.service keeps ending on prod, and has been restarted 11 times. "
            "It ended with \"panic: no {0}\".");
}

TEST(DyingService, IsNotOneThatWasRestartedOnce) {
  EXPECT_EQ(outage_with("== restarts\ncloud.service 1\n").advice.which, outage::Case::unexplained);
}

// The world is read at 02:00:00.
constexpr const char* kCrash =
    R"("exitCode":2,"reason":"Error","startedAt":"2026-12-19T01:59:40Z")";

Situation dying_pod(const std::string& told, testing_support::LintWorld world,
                    const std::string& end = kCrash) {
  world.service().page = 503;
  EXPECT_TRUE(world.plant("load", "k8s",
                          R"("lastState":{},"name":"cloud","ready":true,"restartCount":0)",
                          R"("lastState":{"terminated":{"containerID":"containerd://0a1b",)" + end +
                              R"(}},"name":"cloud","ready":false,"restartCount":4)"));
  ClusterFacts facts = world.facts();
  facts.dying = NodeFacts("prod", told + "== damaged-files\n== end\n");
  return situation_of(facts);
}

std::string reasons_of_pod(const std::string& told) {
  return sentences(dying_pod(told, testing_support::LintWorld("home")).advice.reasons).english();
}

TEST(DyingService, IsNoPodThatStartsAfterABootOrAfterALongRun) {
  for (const char* end : {R"("exitCode":255,"reason":"Unknown","startedAt":"2026-12-19T01:59:40Z")",
                          R"("exitCode":2,"reason":"Error","startedAt":"2026-12-18T02:00:00Z")"})
    EXPECT_NE(dying_pod("", testing_support::LintWorld("home"), end).advice.which,
              outage::Case::service_dies)
        << end;
}

TEST(DyingService, IsRestartedWhereItsVolumeIs) {
  testing_support::LintWorld world("home");
  EXPECT_THAT(commands_of(dying_pod("", world)), Not(Contains(HasSubstr("cordon"))));

  ASSERT_TRUE(world.plant("load", "k8s", R"("nodeSelector":{"serves":"cloud"},)", ""));
  const std::string commands = join(commands_of(dying_pod("", world)), "; ");
  EXPECT_THAT(commands, ContainsRegex("kubectl cordon [a-z ]*mirror.*--replicas=1.*PodScheduled"
                                      ".*kubectl uncordon [a-z ]*mirror"));
  EXPECT_THAT(commands, Not(ContainsRegex("cordon [a-z ]*prod")));
}

TEST(DyingService, IsQuotedAsAPodToo) {
  EXPECT_THAT(reasons_of_pod("== last-words-0a1b\npanic: no state\n"),
              HasSubstr("It ended with \"panic: no state | Error, exit code 2\"."));
}

TEST(DyingService, KeepsThePodsExitCodeIfItsLogIsGone) {
  const std::string reasons = reasons_of_pod("!! last-words-0a1b tail: no such file\n");
  EXPECT_THAT(reasons, HasSubstr("It ended with \"Error, exit code 2\"."));
  EXPECT_THAT(reasons, HasSubstr("tail: no such file"));
}

TEST(DyingService, SaysWhatTheNodeCouldNotTell) {
  const Situation seen = outage_with("!! restarts systemctl is not there\n");
  EXPECT_THAT(sentences(seen.advice.reasons).english(), HasSubstr("systemctl is not there"));
}

TEST(DyingService, HasItsDamagedFilesMovedAsideOnlyByAPerson) {
  const Situation seen =
      outage_with("== restarts\ncloud.service 11\n== damaged-files\n/srv/a b/o.dat\n");
  EXPECT_THAT(commands_of(seen),
              ElementsAre("journalctl --no-pager --lines=100 --unit cloud.service",
                          "mv --backup=numbered '/srv/a b/o.dat' '/srv/a b/o.dat.damaged'",
                          "systemctl restart cloud.service"));
  EXPECT_EQ(outage::unattended_option(seen.advice), nullptr);
}

}  // namespace
}  // namespace ernstfall::dying_service_test
