// as_found_test: a runbook's steps leave paused what the owner had paused.
#include <gmock/gmock.h>

#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/recovery/runbook_steps.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"
#include "tests/mocks/scheduler.h"
#include "tests/mocks/sim_nodes.h"
#include "tests/mocks/sim_replicas.h"

namespace ernstfall::as_found_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* kRunning = R"(== nodes
{"items":[{"metadata":{"name":"prod"},"spec":{"a":1}},{"metadata":{"name":"mirror"}},{"metadata":{"name":"third"},"spec":{"b":1}}]}
== deployments
{"items":[{"metadata":{"name":"web","namespace":"a"},"spec":{"replicas":2}}]}
== statefulsets
{"items":[{"metadata":{"name":"index","namespace":"a"},"spec":{"replicas":1}}]}
== cronjobs
{"items":[{"metadata":{"name":"scan","namespace":"a"},"spec":{"c":1}}]}
== applications
{"items":[{"metadata":{"name":"home","namespace":"cd","annotations":{"d":1}}}]}
== helmreleases
{"items":[{"metadata":{"name":"pg","namespace":"flux"},"spec":{"e":1}}]}
== end
)";

// The runbook that `init` writes, in a cluster whose service runs in no pod.
class AsFound : public testing::Test {
 protected:
  AsFound() {
    sim_.cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
    sim_.cluster.workloads = {{"deployment/web", {"a", "app=web"}, 2, "application/cd/home"},
                              {"statefulset/index", {"a", "app=index"}, 1, "helmrelease/flux/pg"},
                              {"cronjob/scan", {"a", ""}}};
    sim_["prod"].state_text = sim::replicas_text({{"r0", "Primary"}});
    plan_.state = observe_replicas(*sim_.set, {"prod"}, {});
    const Runbook runbook = pods_runbook(sim_.cluster, PodSteering{"prod", "mirror", {"third"}});
    for (const OperatorStep& step : runbook.steps)
      plan_.operator_steps.push_back({step.name, "prod", step.run});
    for (const OperatorStep& step : runbook.restore)
      plan_.restore_steps.push_back({step.name, "prod", step.run});
  }
  void api_has(const std::string& old, const std::string& with) {
    lists_ = replace_all(lists_, old, with);
  }
  Status fit() {
    sim_["prod"].state_text = lists_;
    return fit_steps_to_found(*sim_.set, plan_, {});
  }
  static std::string lines(const std::vector<RemoteAction>& steps) {
    return join(pluck(steps, [](const auto& step) { return join(step.argv, " ") + "\n"; }), "");
  }

  sim::Scheduler time_;
  sim::SimCluster sim_{{"prod", "mirror"}};
  PreflightResult plan_;
  std::string lists_ = kRunning;
};

TEST_F(AsFound, WhatRunsIsResumed) {
  const std::string written = lines(plan_.restore_steps);
  ASSERT_TRUE(fit());
  EXPECT_EQ(lines(plan_.restore_steps), written);
  EXPECT_THAT(plan_.left_paused, IsEmpty());
}

TEST_F(AsFound, ArgoFluxAndCronJobsStaySuspended) {
  api_has(R"("c":1)", R"("suspend":true)");
  api_has(R"("d":1)", R"("argocd.argoproj.io/skip-reconcile":"true")");
  api_has(R"("e":1)", R"("suspend":true)");
  ASSERT_TRUE(fit());
  EXPECT_THAT(lines(plan_.restore_steps),
              AllOf(Not(HasSubstr("skip-reconcile-")), Not(HasSubstr(R"("suspend":false)")),
                    HasSubstr("--replicas=2")));
  EXPECT_EQ(plan_.found.at("application/cd/home"), 0);
  EXPECT_EQ(plan_.left_paused.size(), 3U);
}

TEST_F(AsFound, ReplicasAreThoseOfTodayAndNobodyWaitsForAPodThatIsNotWanted) {
  api_has(R"("replicas":2)", R"("replicas":3)");
  api_has(R"("replicas":1)", R"("replicas":0)");
  ASSERT_TRUE(fit());
  EXPECT_THAT(lines(plan_.restore_steps),
              AllOf(HasSubstr("deployment/web --namespace a --replicas=3"),
                    Not(HasSubstr("--replicas=1"))));
  const std::string wait = " --field-selector=status.phase!=Failed,status.phase!=Succeeded --for=c";
  for (const auto* steps : {&plan_.operator_steps, &plan_.restore_steps})
    EXPECT_THAT(lines(*steps),
                AllOf(HasSubstr("app=web" + wait), Not(HasSubstr("app=index" + wait))));
}

TEST_F(AsFound, ACordonStaysExceptWhereTheServiceHasToReturn) {
  api_has(R"("a":1)", R"("unschedulable":true)");
  api_has(R"("b":1)", R"("unschedulable":true)");
  ASSERT_TRUE(fit());
  EXPECT_THAT(lines(plan_.restore_steps),
              AllOf(HasSubstr("uncordon prod\n"), HasSubstr("uncordon mirror\n"),
                    Not(HasSubstr("uncordon third"))));
}

TEST_F(AsFound, AFailoverStillStartsAColdStandby) {
  api_has(R"("replicas":1)", R"("replicas":0)");
  plan_.operator_steps = {{"start", "prod", words_of("kubectl scale sts/index -n a --replicas=1")}};
  ASSERT_TRUE(fit());
  EXPECT_THAT(lines(plan_.operator_steps), HasSubstr("--replicas=1"));
}

TEST_F(AsFound, NoRunBeginsIfASuspensionCannotBeRead) {
  api_has("== applications", "== other");
  const Status fitted = fit();
  ASSERT_FALSE(fitted);
  EXPECT_EQ(fitted.error().code, Errc::refused);
  EXPECT_THAT(fitted.error().what, HasSubstr("resumes application/cd/home,"));
}

}  // namespace
}  // namespace ernstfall::as_found_test
