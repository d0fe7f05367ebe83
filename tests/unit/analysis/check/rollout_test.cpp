// rollout_test: what the check before an upgrade finds in a rollout, and the commands that it gives.
#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"
#include "tests/unit/analysis/check/lint_worlds.h"

namespace ernstfall::rollout_test {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;
using testing_support::LintWorld;
using State = LintOutcome::State;

constexpr const char* kListed = "opencloudeu/opencloud:7.2.1";

class Rollouts : public testing::Test {
 protected:
  void plant(const std::string& from, const std::string& to) {
    ASSERT_TRUE(home_.plant("load", "k8s", from, to)) << from;
  }
  LintReport checked(const UpgradeTarget& target) const {
    ClusterFacts facts = home_.facts();
    facts.target = target;
    return lint(facts, {.for_upgrade = true, .target = target});
  }
  LintReport tried(const std::string& image, const std::string& digest = {}) const {
    UpgradeTarget target;
    target.image = image;
    LintReport report = checked(target);
    EXPECT_TRUE(report.rollout.empty()) << "commands before the trial";
    add_trial(report, {digest, 5000});
    return report;
  }
  static Argv commands_of(const std::vector<Procedure>& stages) {
    Argv commands;
    for (const Procedure& stage : stages)
      for (const OperatorStep& step : stage.steps)
        commands.push_back(step.on + ": " + join(step.run, " "));
    return commands;
  }

  LintWorld home_{"home"};
};

TEST_F(Rollouts, APodThatIsTiedToItsVolumeNeedsOnlyThePlainCommand) {
  const LintReport report = tried(kListed);
  ASSERT_THAT(report.found_rules(), IsEmpty());
  EXPECT_EQ(report.verdict(), State::passed);
  EXPECT_THAT(commands_of(report.rollout.stages),
              ElementsAre("load: kubectl -n default set image deployment/cloud cloud=" +
                              std::string(kListed),
                          HasSubstr("rollout status")));
  EXPECT_THAT(commands_of(report.rollout.way_back).front(), HasSubstr("opencloud:7.2.0"));
  // The pod's grace period comes on top of the trial.
  EXPECT_GT(report.rollout.at_most_ms, 35'000);
}

TEST_F(Rollouts, APodThatCanStrayIsStoppedAndGetsACordonBothWays) {
  plant(R"("serves":"cloud")", "");
  const LintReport report = tried(kListed);
  EXPECT_THAT(report.found_rules(), ElementsAre("path.stray-pod"));
  EXPECT_EQ(report.verdict(), State::found);
  EXPECT_EQ(report.may_be_tested(), State::passed);
  for (const auto& stages : {report.rollout.stages, report.rollout.way_back})
    EXPECT_THAT(commands_of(stages),
                ElementsAre("load: kubectl cordon mirror", HasSubstr("set image"),
                            HasSubstr("rollout status"), "load: kubectl uncordon mirror"));
}

TEST_F(Rollouts, TwoVersionsNeverShareTheVolumeEvenWithoutASurge) {
  plant(R"({"type":"Recreate"})", R"({"type":"RollingUpdate","rollingUpdate":{"maxSurge":0}})");
  const LintReport report = tried(kListed);
  EXPECT_THAT(report.found_rules(), ElementsAre("upgrade.overlap"));
  EXPECT_THAT(commands_of(report.rollout.stages),
              ElementsAre(HasSubstr("Recreate"), HasSubstr("set image"), HasSubstr("status")));
}

TEST_F(Rollouts, AMissingImageIsDownloadedByTheTriedDigestBeforeThePodEnds) {
  const std::string digest = "docker.io/opencloudeu/opencloud@sha256:" + std::string(64, 'a');
  EXPECT_THAT(tried("opencloudeu/opencloud:8", digest).found_rules(),
              testing::Contains("upgrade.image"));
  plant(R"("imagePullPolicy":"Never")", R"("imagePullPolicy":"IfNotPresent")");
  const LintReport report = tried("opencloudeu/opencloud:8", digest);
  EXPECT_THAT(report.found_rules(), ElementsAre("upgrade.search-index"));
  EXPECT_THAT(tried("opencloudeu/opencloud:8").found_rules(), testing::Contains("upgrade.image"))
      << "the standby had it already, so nobody knows that it can be pulled";
  const std::string commands = join(commands_of(report.rollout.stages), "\n");
  const std::size_t change = commands.find("set image deployment/cloud cloud=" + digest);
  ASSERT_NE(change, std::string::npos) << commands;
  EXPECT_THAT(commands.substr(0, change),
              AllOf(HasSubstr("--image=" + digest), HasSubstr(R"("nodeName":"prod")"),
                    HasSubstr(R"("nodeName":"mirror")")));
}

TEST_F(Rollouts, WhatArgoCdManagesIsNotChangedByHand) {
  plant(R"("deployment.kubernetes.io/revision")", R"("argocd.argoproj.io/tracking-id")");
  const LintReport report = tried(kListed);
  EXPECT_THAT(report.found_rules(), ElementsAre("upgrade.reverted"));
  EXPECT_THAT(commands_of(report.rollout.stages), ElementsAre(HasSubstr("rollout status")));
}

TEST_F(Rollouts, APodThatWouldHaveNoPlaceGetsNoCommands) {
  plant(R"("spec":{"podCIDR")",
        R"("spec":{"taints":[{"key":"a","effect":"NoSchedule"}],"podCIDR")");
  const LintReport report = tried(kListed);
  EXPECT_THAT(report.found_rules(), testing::Contains("upgrade.new-pod"));
  EXPECT_TRUE(report.rollout.empty());
}

TEST_F(Rollouts, RebootsBeginWithTheStandbyAndEndWithThePrimary) {
  const LintReport report = checked({});
  ASSERT_THAT(
      commands_of(report.rollout.stages),
      ElementsAre("mirror: systemctl reboot", StartsWith("load"), "prod: systemctl reboot"));
  EXPECT_THAT(report.rollout.stages.front().note.english(), StartsWith("Users stay served"));
  EXPECT_THAT(report.rollout.stages.back().note.english(), StartsWith("Users are cut off"));
}

TEST_F(Rollouts, ANodeThatWouldNotComeBackStopsEveryRebootButNoNewImage) {
  ASSERT_TRUE(home_.plant("mirror", "host", "== end", "== locked-disks\ndata\n== end"));
  const LintReport report = checked({});
  EXPECT_THAT(report.found_rules(), ElementsAre("host.passphrase"));
  EXPECT_THAT(commands_of(report.rollout.stages), IsEmpty());
  EXPECT_THAT(commands_of(tried(kListed).rollout.stages), Not(IsEmpty()));
}

TEST_F(Rollouts, KubernetesBeginsWithTheServerAndLeavesOutWhatIsDone) {
  const auto titles = [this] {
    return pluck(checked(parse_upgrade_target({"k3s=1.32.1"}).value()).rollout.stages,
                 [](const Procedure& stage) { return stage.title.english(); });
  };
  EXPECT_THAT(titles(), ElementsAre("Upgrade load.", "Upgrade mirror.", "Upgrade prod."));
  plant(R"("kubeletVersion":"v1.31.4)", R"("kubeletVersion":"v1.32.1)");
  EXPECT_THAT(titles(), Not(testing::Contains("Upgrade prod.")));
}

}  // namespace
}  // namespace ernstfall::rollout_test
