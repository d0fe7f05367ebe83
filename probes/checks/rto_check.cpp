// rto_check: judges the longest outage against the expectation.
#include <algorithm>
#include <limits>

#include "harness/faults/fault.h"
#include "harness/lang/messages.h"
#include "probes/checks/check.h"
#include "probes/checks/observer.h"
#include "probes/checks/rto.h"
#include "probes/checks/samples.h"

namespace ernstfall {
namespace rto_check {
namespace {

// A soak has no single fault to count from. If it has a limit, its longest outage is judged.
bool applies(const Cluster& cluster, const Scenario& scenario) {
  if (scenario.has_user_load() && !scenario.touches_anything()) return false;
  return cluster.service.has_value() && (!scenario.soak || scenario.expect.rto_max);
}

std::vector<Evidence> evidence_of(const RtoMeasurement& rto) {
  std::vector<Evidence> evidence;
  const auto add = [&](const Sample* sample, Msg what) {
    if (sample == nullptr) return;
    evidence.push_back(
        {sample->started, rto.probe->name, Text(what, {inner(describe_sample(*sample))})});
  };
  add(rto.outage->last_good, Msg::rto_last_good);
  add(rto.outage->first_bad, Msg::rto_first_bad);
  add(rto.outage->last_bad, Msg::rto_last_bad);
  add(rto.outage->first_good, Msg::rto_first_good);
  return evidence;
}

// From the start of one request to that of the next, however long their answers took.
TimeNs longest_unasked_ns(const History& history, const Source& probe) {
  std::vector<TimeNs> starts;
  for (const Sample& sample : history.samples)
    if (sample.source == probe.id && was_asked(sample.outcome)) starts.push_back(sample.started);
  std::ranges::sort(starts);
  TimeNs longest = 0;
  for (std::size_t i = 1; i < starts.size(); ++i)
    longest = std::max(longest, starts[i] - starts[i - 1]);
  return longest;
}

void judge_recovered(const RtoMeasurement& rto, const CheckContext& context, CheckResult& result) {
  const Scenario& scenario = context.scenario;
  Text between(Msg::rto_none);
  if (rto.outage_observed)
    between = {Msg::rto_cut_off, {DurationValue{*rto.lower_ms}, DurationValue{*rto.upper_ms}}};
  else if (*rto.upper_ms > 0)
    between = {Msg::rto_none_room, {DurationValue{*rto.upper_ms}}};
  // A rehearsal allows no outage at all, but a merely slow answer is not one.
  if (is_rehearsal(scenario) && !rto.outage_observed &&
      (*rto.upper_ms <= to_ms(rto.probe->timeout_ns) ||
       longest_unasked_ns(context.history, *rto.probe) <= rto.probe->timeout_ns)) {
    result.verdict = Verdict::pass;
    result.message = with_note(between, rto.probe->name);
    return;
  }
  if (!scenario.expect.rto_max) {
    result.verdict = Verdict::pass;
    result.message = {Msg::rto_no_limit, {inner(between), rto.probe->name}};
    return;
  }
  const double allowed = to_ms(scenario.expect.rto_max->count());
  const DurationValue limit = duration_value(*scenario.expect.rto_max);
  if (!rto.outage_observed && allowed > 0 && rto.period_ms > allowed) {
    // An outage above the limit could fit between two requests.
    result.message = {Msg::rto_coarse, {rto.probe->name, DurationValue{rto.period_ms}, limit}};
  } else if (*rto.lower_ms > allowed) {
    result.verdict = Verdict::fail;
    result.message = {Msg::rto_over, {inner(between), rto.probe->name, limit}};
  } else if (*rto.upper_ms <= allowed) {
    result.verdict = Verdict::pass;
    result.message = {Msg::rto_within, {inner(between), rto.probe->name, limit}};
  } else {
    result.message = {Msg::rto_inside, {inner(between), rto.probe->name, limit}};
  }
}

void judge_not_recovered(const RtoMeasurement& rto, const CheckContext& context,
                         const RunFacts& facts, CheckResult& result) {
  const Scenario& scenario = context.scenario;
  const bool over =
      scenario.expect.rto_max && *rto.lower_ms > to_ms(scenario.expect.rto_max->count());
  // Bad to the very end although the fault is gone: it does not come back.
  const bool stays_down =
      !is_cut(context.history) && facts.undone_at() &&
      rto.outage->ended_after >= *facts.undone_at() &&
      rto.outage->ended_after >= rto.observed_until - 2 * scenario.stable.count();
  result.verdict = over || stays_down ? Verdict::fail : Verdict::unknown;
  result.message = {Msg::rto_not_back, {rto.probe->name, DurationValue{*rto.lower_ms}}};
  if (scenario.expect.rto_max)
    result.message = {Msg::check_allowed_is,
                      {inner(result.message), duration_value(*scenario.expect.rto_max)}};
}

CheckResult judge(const CheckContext& context) {
  const RunFacts facts = read_facts(context.history);
  const RtoMeasurement rto = measure_rto(context.history, context.scenario, facts);
  CheckResult result;
  if (rto.outage) result.evidence = evidence_of(rto);
  if (!facts.effect_at()) {
    result.message = Msg::rto_nothing;
  } else if (!rto.problem.empty()) {
    result.message = rto.problem;
  } else if (rto.upper_ms) {
    judge_recovered(rto, context, result);
    // Asking more often would not have helped then.
    if (result.message.id == Msg::rto_inside &&
        was_blind(context.history, *facts.effect_at(), std::numeric_limits<TimeNs>::max() / 4))
      result.message.id = Msg::rto_inside_blind;
  } else {
    judge_not_recovered(rto, context, facts, result);
  }
  return result;
}

}  // namespace
}  // namespace rto_check

const CheckType kRto{
    .name = "rto",
    .summary = "how long users were cut off, as a proven interval, against expect.rto_max",
    .applies = rto_check::applies,
    .judge = rto_check::judge,
};

}  // namespace ernstfall
