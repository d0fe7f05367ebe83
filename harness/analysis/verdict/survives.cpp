// survives: users are served again while the fault lasts, without the test's undo or repair.
#include "harness/analysis/verdict/check.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace survives_check {
namespace {

void judge_outlasting(const RtoMeasurement& rto, const CheckContext& context, CheckResult& result) {
  const Text means = context.facts.survival.value_or(Survival()).means;
  const std::optional<Nanos>& limit = context.scenario.expect.rto_max;
  const DurationValue waited{
      rto.until_undo_ms.value_or(rto.ended_by_test_ms.value_or(rto.lower_ms.value_or(0)))};
  const Text outlasted(Msg::survives_not, {waited});
  // A guard or a night's budget may end the fault while the cluster still has time to act.
  if (!means.empty() && limit && waited.ms < duration_value(*limit).ms)
    return result.worsen(Verdict::unknown,
                         {Msg::survives_cut_short, {waited, duration_value(*limit)}});
  result.worsen(Verdict::fail, means.empty()
                                   ? outlasted
                                   : Text(Msg::survives_despite, {inner(outlasted), inner(means)}));
}

CheckResult judge(const CheckContext& context) {
  const RtoMeasurement& own = context.outages.own();
  if (!context.facts.effect_at()) return unknown_because(Msg::rto_nothing);
  if (!own.problem.empty()) return unknown_because(own.problem);
  CheckResult result =
      pass_because(own.outage_observed ? Msg::survives_recovered : Msg::survives_unaffected);
  for (const RtoMeasurement& one : context.outages.all)
    if (one.followed == OutageOrigin::fault && one.needed_the_test())
      judge_outlasting(one, context, result);
  return result;
}

bool applies(const Cluster& cluster, const Scenario& scenario) {
  return cluster.service && scenario.expect.survives != Survives::no;
}

bool is_expected(const CheckContext& context) {
  return context.facts.survival.value_or(Survival()).is_expected;
}

}  // namespace
}  // namespace survives_check

const CheckType kSurvives{
    .name = "survives",
    .summary = "users were served again while the fault lasted, with expect.survives",
    .applies = survives_check::applies,
    .judge = survives_check::judge,
    .has_data = survives_check::is_expected,
};

}  // namespace ernstfall
