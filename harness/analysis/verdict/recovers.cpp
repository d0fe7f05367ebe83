// recovers: after every step, users were served again without a repair.
#include "harness/analysis/verdict/undisturbed.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace recovers_check {
namespace {

// Empty if nothing shows that the cluster needed help.
Text why_not(const RunFacts& facts) {
  const Text& ended = facts.series.ended_because;
  if (ended.id == Msg::rec_off_volume) return ended;
  // What the failback breaks is not the fault's doing.
  const std::optional<TimeNs> failback = facts.first_restore_at();
  const bool was_repaired =
      std::ranges::any_of(facts.aftermath.repairs, [&](const OperatorFacts& repair) {
        return !facts.is_between_steps(repair.begin) && (!failback || repair.begin < *failback);
      });
  const bool stayed_down = !failback && !facts.aftermath.emergency.empty();
  if (ended.id == Msg::rec_not_stable_again || was_repaired || stayed_down)
    return Msg::recovers_not;
  return {};
}

CheckResult judge(const CheckContext& context) {
  const std::vector<Disturbance> steps = disturbances(context);
  if (steps.empty()) return unknown_because(Msg::rto_nothing);
  const Disturbance& last = steps.back();
  if (const Text why = why_not(context.facts); !why.empty())
    return fail_because(labelled(last.title(), why), {{last.from, last.title(), why}});
  if (const Text& ended = context.facts.series.ended_because; !ended.empty())
    return unknown_because({Msg::recovers_cut_short, {inner(ended)}});
  const RtoMeasurement* open = &context.outages.longest();
  for (const RtoMeasurement& one : context.outages.all)
    if (one.is_judged && !one.upper_ms) open = &one;
  if (!open->upper_ms)
    return unknown_because(open->problem.empty() ? Text(Msg::recovers_unseen) : open->problem);
  return pass_because({Msg::recovers_held, {CountValue{steps.size()}}});
}

bool applies(const Cluster& cluster, const Scenario& scenario) {
  return cluster.service && scenario.expect.recovers;
}

}  // namespace
}  // namespace recovers_check

const CheckType kRecovers{
    .name = "recovers",
    .summary = "users were served again after every step without a repair, with expect.recovers",
    .applies = recovers_check::applies,
    .judge = recovers_check::judge,
};

}  // namespace ernstfall
