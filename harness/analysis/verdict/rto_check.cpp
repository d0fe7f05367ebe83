// rto_check: judges the outages against expect.rto_max and expect.back_after_max.
#include <algorithm>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/observer.h"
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

Text against_limit(Verdict verdict, const Text& time, const RtoMeasurement& rto, Nanos limit) {
  return {verdict == Verdict::pass   ? Msg::rto_within
          : verdict == Verdict::fail ? Msg::rto_over
                                     : Msg::rto_inside,
          {inner(time), rto.probe->name, duration_value(limit)}};
}

CheckResult judge_without_outage(const RtoMeasurement& rto, const CheckContext& context) {
  const Scenario& scenario = context.scenario;
  const Text none = *rto.upper_ms > 0 ? Text(Msg::rto_none_room, {DurationValue{*rto.upper_ms}})
                                      : Text(Msg::rto_none);
  // A rehearsal allows no outage at all, but a merely slow answer is not one.
  if (is_rehearsal(scenario) &&
      (*rto.upper_ms <= to_ms(rto.probe->timeout_ns) ||
       longest_unasked_ns(context.history, *rto.probe) <= rto.probe->timeout_ns))
    return pass_because(with_note(none, rto.probe->name));
  if (!scenario.expect.rto_max)
    return pass_because({Msg::rto_no_limit, {inner(none), rto.probe->name}});
  const DurationValue limit = duration_value(*scenario.expect.rto_max);
  // An outage above the limit could fit between two requests.
  if (limit.ms > 0 && rto.probe_period_ms > limit.ms)
    return unknown_because(
        {Msg::rto_coarse, {rto.probe->name, DurationValue{rto.probe_period_ms}, limit}});
  const Verdict verdict = *rto.upper_ms <= limit.ms ? Verdict::pass : Verdict::unknown;
  return {{}, verdict, against_limit(verdict, none, rto, *scenario.expect.rto_max)};
}

Verdict verdict_on(const RtoMeasurement& rto) {
  return merge(rto.within_limit.value_or(Verdict::pass), rto.back_in_time.value_or(Verdict::pass));
}

Text recovered_words(const RtoMeasurement& rto, const CheckContext& context) {
  const Expectations& expect = context.scenario.expect;
  const Text name = outage_name(rto.number, context.outages.all.size());
  if (rto.back_in_time && rto.within_limit != Verdict::fail) {
    const Text after(Msg::rto_after_undo, {inner(name), rto.outage_after_test()});
    return rto.recovered_by == RecoveredBy::repair
               ? Text(Msg::rto_repaired, {inner(name), rto.whole_length()})
               : against_limit(*rto.back_in_time, after, rto, *expect.back_after_max);
  }
  const Text lasted(rto.ended_by_test_ms ? Msg::rto_lasted_until_test : Msg::rto_lasted,
                    {inner(name), rto.whole_length()});
  return rto.within_limit ? against_limit(*rto.within_limit, lasted, rto, *expect.rto_max)
                          : Text(Msg::rto_no_limit, {inner(lasted), rto.probe->name});
}

CheckResult judge_not_recovered(const RtoMeasurement& rto, const CheckContext& context) {
  const Expectations& expect = context.scenario.expect;
  if (rto.back_in_time == Verdict::fail && rto.within_limit != Verdict::fail)
    return fail_because({Msg::rto_still_after_undo,
                         {inner(outage_name(rto.number, context.outages.all.size())),
                          DurationValue{*rto.lower_ms - *rto.until_undo_ms}, rto.probe->name,
                          duration_value(*expect.back_after_max)}});
  Text message(rto.answers_at_end ? Msg::rto_not_stable : Msg::rto_not_back,
               {rto.probe->name, DurationValue{*rto.lower_ms}});
  if (expect.rto_max)
    message = {Msg::check_allowed_is, {inner(message), duration_value(*expect.rto_max)}};
  return rto.within_limit == Verdict::fail || context.stays_down(*rto.outage, rto.observed_until)
             ? fail_because(message)
             : unknown_because(message);
}

CheckResult judge_outage(const RtoMeasurement& rto, const CheckContext& context) {
  if (!context.facts.effect_at()) return unknown_because(Msg::rto_nothing);
  if (!rto.problem.empty()) return unknown_because(rto.problem);
  if (!rto.upper_ms) return judge_not_recovered(rto, context);
  if (!rto.outage) return judge_without_outage(rto, context);
  return {{}, verdict_on(rto), recovered_words(rto, context)};
}

// Outages within their limits say nothing about the time that nobody saw.
void distrust_unseen_time(const CheckContext& context, CheckResult& result) {
  const RunOutages& outages = context.outages;
  if (outages.none.problem.id == Msg::rto_samples_end)
    result.worsen(Verdict::unknown, outages.none.problem);
  const std::optional<Nanos>& limit = context.scenario.expect.rto_max;
  if (limit && !outages.all.empty() && !is_rehearsal(context.scenario) &&
      outages.unseen_ms > to_ms(limit->count()))
    result.worsen(Verdict::unknown, {Msg::rto_room_for_another,
                                     {inner(result.message), DurationValue{outages.unseen_ms}}});
}

// The longest outage decides, unless another one did worse.
CheckResult judge(const CheckContext& context) {
  const RtoMeasurement* deciding = &context.outages.longest();
  CheckResult result = judge_outage(*deciding, context);
  for (const RtoMeasurement& one : context.outages.all) {
    if (!one.is_judged) continue;
    if (CheckResult other = judge_outage(one, context); other.verdict > result.verdict) {
      result = std::move(other);
      deciding = &one;
    }
  }
  if (deciding->outage) result.evidence = evidence_of(*deciding, context.history);
  distrust_unseen_time(context, result);
  // Asking more often would not have helped then.
  if (result.message.id == Msg::rto_inside &&
      was_blind(context.history, *context.facts.effect_at(), kForever))
    result.message.id = Msg::rto_inside_blind;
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
