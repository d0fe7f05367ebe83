// survives: users are served again while the fault lasts, without the test's undo or repair.
#include "harness/analysis/verdict/rto.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace survives_check {
namespace {

void judge_outlasting(const RtoMeasurement& rto, const Expectations& expect, const Text& means,
                      CheckResult& result) {
  const DurationValue waited{
      rto.until_undo_ms.value_or(rto.ended_by_test_ms.value_or(rto.lower_ms.value_or(0)))};
  // A guard or a night's budget may end the fault while the cluster still has time to act.
  const bool is_too_early =
      !means.empty() && expect.rto_max && waited.ms < duration_value(*expect.rto_max).ms;
  const Verdict verdict = is_too_early ? Verdict::unknown : Verdict::fail;
  if (verdict <= result.verdict) return;
  result.verdict = verdict;
  result.message = {Msg::survives_not, {waited}};
  if (is_too_early)
    result.message = {Msg::survives_cut_short, {waited, duration_value(*expect.rto_max)}};
  else if (!means.empty())
    result.message = {Msg::survives_despite, {inner(result.message), inner(means)}};
}

CheckResult judge(const CheckContext& context) {
  const RunFacts facts = read_facts(context.history);
  const RunOutages outages = measure_outages(context.history, context.scenario, facts);
  const RtoMeasurement& own = outages.own();
  CheckResult result;
  result.message = facts.effect_at() ? own.problem : Text(Msg::rto_nothing);
  if (!result.message.empty()) return result;
  result.verdict = Verdict::pass;
  result.message = own.outage_observed ? Msg::survives_recovered : Msg::survives_unaffected;
  for (const RtoMeasurement& one : outages.all)
    if (one.followed == OutageOrigin::fault && one.needed_the_test())
      judge_outlasting(one, context.scenario.expect, facts.survival.value_or(Survival()).means,
                       result);
  return result;
}

bool applies(const Cluster& cluster, const Scenario& scenario) {
  return cluster.service && scenario.expect.survives != Survives::no;
}

bool is_expected(const History& history) {
  return read_facts(history).survival.value_or(Survival()).is_expected;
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
