// rto_check: judges the outages against expect.rto_max and expect.back_after_max.
#include <algorithm>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/observer.h"
#include "harness/analysis/verdict/rto.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/lang/messages.h"
#include "probes/probe.h"

namespace ernstfall {
namespace rto_check {
namespace {

// A soak has no single fault to count from. If it has a limit, its longest outage is judged.
bool applies(const Cluster& cluster, const Scenario& scenario) {
  if (scenario.has_user_load() && !scenario.touches_anything()) return false;
  return cluster.service.has_value() && (!scenario.soak || scenario.expect.rto_max);
}

std::vector<Evidence> evidence_of(const RtoMeasurement& rto, const History& history) {
  std::vector<Evidence> evidence;
  const auto add = [&](const Sample* sample, Msg what) {
    if (sample == nullptr) return;
    const Source& source = history.sources.at(sample->source);
    evidence.push_back({sample->started, service_rank(source) > 0 ? source.name : rto.probe->name,
                        Text(what, {inner(describe_sample(*sample))})});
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

void judge_without_outage(const RtoMeasurement& rto, const CheckContext& context,
                          CheckResult& result) {
  const Scenario& scenario = context.scenario;
  const Text none = *rto.upper_ms > 0 ? Text(Msg::rto_none_room, {DurationValue{*rto.upper_ms}})
                                      : Text(Msg::rto_none);
  // A rehearsal allows no outage at all, but a merely slow answer is not one.
  if (is_rehearsal(scenario) &&
      (*rto.upper_ms <= to_ms(rto.probe->timeout_ns) ||
       longest_unasked_ns(context.history, *rto.probe) <= rto.probe->timeout_ns)) {
    result.verdict = Verdict::pass;
    result.message = with_note(none, rto.probe->name);
    return;
  }
  if (!scenario.expect.rto_max) {
    result.verdict = Verdict::pass;
    result.message = {Msg::rto_no_limit, {inner(none), rto.probe->name}};
    return;
  }
  const DurationValue limit = duration_value(*scenario.expect.rto_max);
  if (limit.ms > 0 && rto.period_ms > limit.ms) {
    // An outage above the limit could fit between two requests.
    result.message = {Msg::rto_coarse, {rto.probe->name, DurationValue{rto.period_ms}, limit}};
    return;
  }
  result.verdict = *rto.upper_ms <= limit.ms ? Verdict::pass : Verdict::unknown;
  result.message = {result.verdict == Verdict::pass ? Msg::rto_within : Msg::rto_inside,
                    {inner(none), rto.probe->name, limit}};
}

Text against_limit(Verdict verdict, const Text& time, const RtoMeasurement& rto, Nanos limit) {
  return {verdict == Verdict::pass   ? Msg::rto_within
          : verdict == Verdict::fail ? Msg::rto_over
                                     : Msg::rto_inside,
          {inner(time), rto.probe->name, duration_value(limit)}};
}

Verdict verdict_on(const RtoMeasurement& rto) {
  return merge(rto.within_limit.value_or(Verdict::pass), rto.back_in_time.value_or(Verdict::pass));
}

void judge_recovered(const RtoMeasurement& rto, const RunOutages& outages,
                     const Expectations& expect, CheckResult& result) {
  const Text name =
      outage_name(static_cast<std::size_t>(&rto - outages.all.data()) + 1, outages.all.size());
  result.verdict = verdict_on(rto);
  if (rto.back_in_time && rto.within_limit != Verdict::fail) {
    const Text after(Msg::rto_after_undo, {inner(name), rto.outage_after_test()});
    result.message = rto.recovered_by == RecoveredBy::repair
                         ? Text(Msg::rto_repaired, {inner(name), rto.whole_length()})
                         : against_limit(*rto.back_in_time, after, rto, *expect.back_after_max);
    return;
  }
  const Text lasted(rto.ended_by_test_ms ? Msg::rto_lasted_until_test : Msg::rto_lasted,
                    {inner(name), rto.whole_length()});
  result.message = rto.within_limit ? against_limit(*rto.within_limit, lasted, rto, *expect.rto_max)
                                    : Text(Msg::rto_no_limit, {inner(lasted), rto.probe->name});
}

// The longest, unless another one did worse against its limit.
const RtoMeasurement& deciding_outage(const RunOutages& outages) {
  const RtoMeasurement* deciding = &outages.longest();
  for (const RtoMeasurement& one : outages.all)
    if (deciding->upper_ms && verdict_on(one) > verdict_on(*deciding)) deciding = &one;
  return *deciding;
}

void judge_not_recovered(const RtoMeasurement& rto, const CheckContext& context,
                         const RunFacts& facts, CheckResult& result) {
  const Scenario& scenario = context.scenario;
  const bool over =
      scenario.expect.rto_max && *rto.lower_ms > to_ms(scenario.expect.rto_max->count());
  // Bad to the very end although the fault is gone: it does not come back.
  const bool stays_down =
      !rto.answers_at_end && !is_cut(context.history) && facts.undone_at() &&
      rto.outage->ended_after >= *facts.undone_at() &&
      rto.outage->ended_after >= rto.observed_until - 2 * scenario.stable.count();
  result.verdict = over || stays_down ? Verdict::fail : Verdict::unknown;
  result.message = {rto.answers_at_end ? Msg::rto_not_stable : Msg::rto_not_back,
                    {rto.probe->name, DurationValue{*rto.lower_ms}}};
  if (scenario.expect.rto_max)
    result.message = {Msg::check_allowed_is,
                      {inner(result.message), duration_value(*scenario.expect.rto_max)}};
}

CheckResult judge(const CheckContext& context) {
  const RunFacts facts = read_facts(context.history);
  const RunOutages outages = measure_outages(context.history, context.scenario, facts);
  const RtoMeasurement& rto = deciding_outage(outages);
  CheckResult result;
  if (rto.outage) result.evidence = evidence_of(rto, context.history);
  if (!facts.effect_at()) {
    result.message = Msg::rto_nothing;
  } else if (!rto.problem.empty()) {
    result.message = rto.problem;
  } else if (rto.upper_ms) {
    if (rto.outage)
      judge_recovered(rto, outages, context.scenario.expect, result);
    else
      judge_without_outage(rto, context, result);
    // Asking more often would not have helped then.
    if (result.message.id == Msg::rto_inside &&
        was_blind(context.history, *facts.effect_at(), kForever))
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
    .summary =
        "how long users were cut off, as a proven interval, against expect.rto_max and "
        "expect.back_after_max",
    .applies = rto_check::applies,
    .judge = rto_check::judge,
};

}  // namespace ernstfall
