// survives: users are served again while the fault lasts, without the test's undo or repair.
#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/observer.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace survives_check {
namespace {

// False if users may have been served again while the fault lasted, and nobody saw it.
bool was_seen_to_outlast(const RtoMeasurement& rto, const CheckContext& context) {
  const TimeNs last_bad_at = rto.outage->ended_after;
  if (rto.undo_at && last_bad_at >= *rto.undo_at) return true;
  if (!rto.up_at && (rto.answers_at_end || context.ends_early())) return false;
  return !rto.undo_at || !was_blind(context.history, last_bad_at, *rto.undo_at);
}

void judge_outlasting(const RtoMeasurement& rto, const CheckContext& context, CheckResult& result) {
  const Text means = context.facts.survival.value_or(Survival()).means;
  const std::optional<Nanos>& limit = context.scenario.expect.rto_max;
  const DurationValue waited{
      rto.until_undo_ms.value_or(rto.ended_by_test_ms.value_or(rto.lower_ms.value_or(0)))};
  const Text outlasted(Msg::survives_not, {waited});
  const bool is_overdue = limit && waited.ms >= duration_value(*limit).ms;
  if (!is_overdue && !was_seen_to_outlast(rto, context))
    return result.worsen(Verdict::unknown, Msg::recovers_unseen);
  // A guard or a night's budget may end the fault while the cluster still has time to act.
  if (!means.empty() && limit && !is_overdue)
    return result.worsen(Verdict::unknown,
                         {Msg::survives_cut_short, {waited, duration_value(*limit)}});
  result.worsen(Verdict::fail, means.empty()
                                   ? outlasted
                                   : Text(Msg::survives_despite, {inner(outlasted), inner(means)}));
}

CheckResult judge(const CheckContext& context) {
  const RtoMeasurement& own = context.outages.own();
  if (!context.facts.effect_at()) return unknown_because(Msg::rto_nothing);
  CheckResult result =
      pass_because(own.outage_observed ? Msg::survives_recovered : Msg::survives_unaffected);
  if (!own.problem.empty()) result.worsen(Verdict::unknown, own.problem);
  for (const RtoMeasurement& one : context.outages.all) {
    if (one.followed != OutageOrigin::fault) continue;
    if (!one.problem.empty())
      result.worsen(Verdict::unknown, one.problem);
    else if (one.needed_the_test())
      judge_outlasting(one, context, result);
  }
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
