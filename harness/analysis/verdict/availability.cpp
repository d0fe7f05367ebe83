// availability: how much of the time each service probe got an answer, and the worst gap. Its first
// job is to distrust: without a good baseline and enough samples there is nothing to judge.
#include <algorithm>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/outage_course.h"
#include "harness/analysis/verdict/run_parts.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/lang/messages.h"
#include "probes/probe.h"

namespace ernstfall {
namespace availability_check {
namespace {

constexpr double kMinBaselineShare = 0.99;  // good answers among answers, before the fault
constexpr double kMaxMissedShare = 0.05;    // missed slots, before and after the fault

struct Tally {
  std::size_t good = 0;
  std::size_t bad = 0;
  std::size_t missed = 0;
  std::size_t slots() const { return good + bad + missed; }
  double share_good() const {
    return good + bad == 0 ? 0 : static_cast<double>(good) / static_cast<double>(good + bad);
  }
  double share_missed() const {
    return slots() == 0 ? 1 : static_cast<double>(missed) / static_cast<double>(slots());
  }
  void add(Outcome outcome) {
    if (outcome == Outcome::missed)
      ++missed;
    else if (is_available(outcome))
      ++good;
    else
      ++bad;
  }
};

// Slots that should exist but were never recorded (the harness died, or never asked).
std::size_t absent_slots(const std::vector<const Sample*>& samples, const Source& source) {
  if (source.period_ns <= 0 || samples.size() < 2) return 0;
  TimeNs first = samples.front()->scheduled;
  TimeNs last = first;
  for (const Sample* sample : samples) {
    first = std::min(first, sample->scheduled);
    last = std::max(last, sample->scheduled);
  }
  const auto expected = static_cast<std::size_t>((last - first) / source.period_ns) + 1;
  return expected > samples.size() ? expected - samples.size() : 0;
}

Text distrust_baseline(const Tally& before) {
  if (before.good + before.bad < kFewestAnswers)
    return {Msg::av_few_answers,
            {plain_number(before.good + before.bad), plain_number(kFewestAnswers)}};
  if (before.share_good() < kMinBaselineShare)
    return {Msg::av_bad_baseline,
            {NumberValue{100 * before.share_good(), 2}, NumberValue{100 * kMinBaselineShare, 0}}};
  return {};
}

// The check `rto` holds such an outage against expect.back_after_max.
bool is_limited_after_undo(const Outage& outage, const RunFacts& facts, const Scenario& scenario) {
  return scenario.expect.back_after_max &&
         undone_between(facts, outage.began_after, outage.ended_by.value_or(kForever)) != nullptr;
}

CheckResult judge_gap(const CheckContext& context, const Source& source, const Outage& gap,
                      TimeNs observed_until, const Text& share) {
  CheckResult judged =
      pass_because(share, {{gap.first_bad->started,
                            source.name,
                            {Msg::av_gap_begins, {inner(describe_sample(*gap.first_bad))}}}});
  // A single failed request spans no time that could be called a gap.
  if (!gap.ended_by || gap.lower_ns() > 0)
    judged.message = {gap.ended_by ? Msg::av_gap : Msg::av_gap_open,
                      {inner(share), duration_value(Nanos(gap.lower_ns()))}};
  const auto& limit = context.scenario.expect.rto_max;
  const bool too_long = limit && gap.lower_ns() > limit->count() &&
                        !is_limited_after_undo(gap, context.facts, context.scenario);
  if (too_long || context.stays_down(gap, observed_until))
    judged.verdict = Verdict::fail;
  else if (!gap.ended_by)
    judged.verdict = Verdict::unknown;  // its full length was not observed
  if (too_long)
    judged.message = {Msg::check_with_allowed, {inner(judged.message), duration_value(*limit)}};
  return judged;
}

// The gap with the worst verdict decides, and of several the longest.
CheckResult judge_gaps(const CheckContext& context, const Source& source, const ProbeOutages& found,
                       const Text& share) {
  CheckResult worst = pass_because(share);
  TimeNs worst_ns = -1;
  for (const Outage& gap : found.outages) {
    if (after_recovery(gap, context.facts)) continue;
    CheckResult judged = judge_gap(context, source, gap, found.observed_until, share);
    if (std::pair(judged.verdict, gap.lower_ns()) <= std::pair(worst.verdict, worst_ns)) continue;
    worst = std::move(judged);
    worst_ns = gap.lower_ns();
  }
  return worst;
}

CheckResult judge_probe(const CheckContext& context, const Source& source,
                        const std::vector<const Sample*>& samples) {
  const RunFacts& facts = context.facts;
  Tally before;
  Tally whole;
  const RunPart baseline = baseline_part(facts, context.scenario.baseline, source.period_ns);
  const TimeNs until = recovery_until(facts);
  for (const auto& [sample, outcome] : slots_in_order(samples)) {
    if (sample->scheduled < baseline.from || sample->scheduled > until) continue;
    if (facts.is_between_steps(sample->scheduled)) continue;
    whole.add(outcome);
    if (sample->ended <= baseline.until) before.add(outcome);
  }
  whole.missed += absent_slots(samples, source);
  if (const Text why = distrust_baseline(before); !why.empty())
    return unknown_because({Msg::labelled, {source.name, inner(why)}});
  const ProbeOutages found = find_outages(samples, source, facts.effect_at(), context.scenario);
  CheckResult judged =
      judge_gaps(context, source, found,
                 {Msg::av_share, {source.name, NumberValue{100 * whole.share_good(), 2}}});
  // Missed slots can hide a gap, but cannot make one up.
  if (judged.verdict == Verdict::fail ||
      std::max(before.share_missed(), whole.share_missed()) <= kMaxMissedShare)
    return judged;
  const Text missed(Msg::av_missed, {plain_number(whole.missed), plain_number(whole.slots()),
                                     NumberValue{100 * kMaxMissedShare, 0}});
  return unknown_because({Msg::labelled, {source.name, inner(missed)}});
}

bool applies(const Cluster& cluster, const Scenario&) {
  return cluster.service.has_value();
}

CheckResult judge(const CheckContext& context) {
  const auto by_source = samples_by_source(context.history);
  CheckResult result{.verdict = Verdict::pass};
  for (const Source& source : context.history.sources)
    if (service_rank(source) > 0) result.add(judge_probe(context, source, by_source[source.id]));
  if (result.message.empty()) return unknown_because(Msg::av_no_probe);
  if (context.facts.baseline_ok.value_or(true)) return result;
  result.verdict = merge(result.verdict, Verdict::unknown);
  result.message = {Msg::av_no_baseline,
                    {inner(context.facts.baseline_why), inner(result.message)}};
  return result;
}

}  // namespace
}  // namespace availability_check

const CheckType kAvailability{
    .name = "availability",
    .summary =
        "every service probe was good before the fault, and no gap was longer than expect.rto_max",
    .applies = availability_check::applies,
    .judge = availability_check::judge,
};

}  // namespace ernstfall
