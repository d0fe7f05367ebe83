// latency: sorts good answers into the parts of a run, and judges them against expect.latency_max.
#include "harness/analysis/verdict/latency.h"

#include <algorithm>

#include "harness/analysis/verdict/outage_course.h"
#include "harness/analysis/verdict/run_parts.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/lang/messages.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

// Requests are never sent exactly on time.
constexpr TimeNs kOnTime = kNsPerMs;
constexpr std::size_t kFewestToProveSlow = 3;

// Periods when this machine sent a request late, which may have delayed anything in flight. Sorted,
// without overlaps.
std::vector<RunPart> own_delays(const std::vector<const Sample*>& samples) {
  std::vector<RunPart> late;
  for (const Sample* sample : samples)
    if (sample->started - sample->scheduled > kOnTime)
      late.push_back({sample->scheduled, sample->started});
  std::ranges::sort(late, {}, &RunPart::from);
  std::vector<RunPart> merged;
  for (const RunPart& one : late)
    if (merged.empty() || one.from > merged.back().until)
      merged.push_back(one);
    else
      merged.back().until = std::max(merged.back().until, one.until);
  return merged;
}

TimeNs time_within(const std::vector<RunPart>& late, const Sample& sample) {
  TimeNs sum = 0;
  auto one = std::partition_point(late.begin(), late.end(), [&sample](const RunPart& part) {
    return part.until <= sample.scheduled;
  });
  for (; one != late.end() && one->from < sample.ended; ++one)
    sum += std::min(one->until, sample.ended) - std::max(one->from, sample.scheduled);
  return sum;
}

class GoodAnswers {
 public:
  explicit GoodAnswers(const std::vector<RunPart>& late) : late_(late) {}

  void take(const Sample& sample) {
    if (!was_asked(sample.outcome)) return;
    ++asked_;
    if (!is_available(sample.outcome)) return;
    const TimeNs took = sample.ended - sample.scheduled;
    if (!slowest_ || to_ms(took) > slowest_->ms) slowest_ = {sample.scheduled, to_ms(took)};
    took_.push_back(took);
    at_least_.push_back(took - time_within(late_, sample));
  }

  Latency finish() {
    Latency latency;
    latency.answers = took_.size();
    latency.slowest = slowest_;
    if (took_.empty()) {
      latency.problem = asked_ > 0 ? Msg::lat_no_good : Msg::lat_not_asked;
      return latency;
    }
    latency.half_took_ms = quantile_ms(at_least_, 0.5);
    if (took_.size() < kFewestAnswers) {
      latency.problem = {Msg::lat_few, {plain_number(took_.size()), plain_number(kFewestAnswers)}};
      return latency;
    }
    latency.p50 = value(0.5);
    latency.p99 = value(0.99);
    return latency;
  }

 private:
  Latency::Value value(double share) {
    return {quantile_ms(took_, share), quantile_ms(at_least_, share)};
  }

  const std::vector<RunPart>& late_;
  std::size_t asked_ = 0;
  std::optional<SlowestAnswer> slowest_;
  std::vector<TimeNs> took_;
  std::vector<TimeNs> at_least_;
};

// From when the fault was undone and the service was back for good; nullopt: it never was.
std::optional<TimeNs> stable_from(const std::vector<const Sample*>& samples, const Source& source,
                                  const Scenario& scenario, const RunFacts& facts) {
  std::optional<TimeNs> from = facts.undone_at();
  if (!from) return std::nullopt;
  for (const Outage& outage : find_outages(samples, source, facts.effect_at(), scenario).outages) {
    if (after_recovery(outage, facts)) continue;
    if (!outage.ended_by) return std::nullopt;
    from = std::max(*from, *outage.ended_by);
  }
  return from;
}

ProbeLatency latency_of(const std::vector<const Sample*>& samples, const Source& source,
                        const std::vector<RunPart>& late, const Scenario& scenario,
                        const RunFacts& facts) {
  const RunPart baseline = baseline_part(facts, scenario.baseline, source.period_ns);
  const std::vector<RunPart> faults = fault_parts(facts);
  const std::optional<TimeNs> stable = stable_from(samples, source, scenario, facts);
  const TimeNs until = recovery_until(facts);
  GoodAnswers before(late);
  GoodAnswers during(late);
  GoodAnswers after(late);
  GoodAnswers limited(late);
  for (const Sample* sample : samples) {
    const TimeNs at = sample->scheduled;
    if (facts.is_between_steps(at)) continue;
    const bool in_fault =
        std::ranges::any_of(faults, [at](const RunPart& fault) { return fault.has(at); });
    const bool since_fault =
        std::ranges::any_of(faults, [at](const RunPart& fault) { return at >= fault.from; });
    if (at >= baseline.from && sample->ended <= baseline.until) before.take(*sample);
    if (in_fault) during.take(*sample);
    if (!in_fault && stable && at > *stable && at <= until) after.take(*sample);
    if (since_fault && at <= until) limited.take(*sample);
  }
  ProbeLatency latency{source.name, before.finish(), during.finish(), after.finish(),
                       limited.finish()};
  if (faults.empty())
    latency.during.problem = latency.after.problem = latency.limited.problem = Msg::lat_no_fault;
  else if (!stable)
    latency.after.problem = Msg::lat_not_back;
  // What came after it says nothing of the fault.
  if (latency.during.answers == 0) latency.limited = latency.during;
  return latency;
}

}  // namespace

double quantile_ms(std::vector<TimeNs>& latencies, double share) {
  const auto index = static_cast<std::size_t>(share * static_cast<double>(latencies.size() - 1));
  const auto nth = latencies.begin() + static_cast<std::ptrdiff_t>(index);
  std::nth_element(latencies.begin(), nth, latencies.end());
  return to_ms(*nth);
}

std::vector<ProbeLatency> measure_latency(const History& history, const Scenario& scenario,
                                          const RunFacts& facts) {
  const auto by_source = samples_by_source(history);
  std::vector<const Source*> sources;
  std::vector<const Sample*> all;
  for (const Source& source : history.sources) {
    if (service_rank(source) == 0 || by_source[source.id].empty()) continue;
    sources.push_back(&source);
    all.insert(all.end(), by_source[source.id].begin(), by_source[source.id].end());
  }
  std::ranges::stable_sort(sources, [](const Source* a, const Source* b) {
    return service_rank(*a) > service_rank(*b);
  });
  const std::vector<RunPart> late = own_delays(all);
  std::vector<ProbeLatency> latencies;
  for (const Source* source : sources)
    latencies.push_back(latency_of(by_source[source->id], *source, late, scenario, facts));
  return latencies;
}

namespace latency_check {
namespace {

// None: it has too few answers.
std::optional<CheckResult> judge_probe(const Latency& latency, Nanos limit) {
  const double limit_ms = to_ms(limit.count());
  if (!latency.p99) {
    if (latency.answers < kFewestToProveSlow || *latency.half_took_ms <= limit_ms)
      return std::nullopt;
    return fail_because(
        {Msg::lat_half, {plain_number(latency.answers), DurationValue{*latency.half_took_ms}}});
  }
  const Text p99(Msg::lat_p99, {DurationValue{latency.p99->ms}});
  if (latency.p99->lower_ms > limit_ms) return fail_because(p99);
  if (latency.p99->ms <= limit_ms) return pass_because(p99);
  return unknown_because({Msg::lat_own, {inner(p99), DurationValue{latency.p99->lower_ms}}});
}

bool applies(const Cluster& cluster, const Scenario& scenario) {
  return cluster.service.has_value() && scenario.expect.latency_max.has_value();
}

CheckResult judge(const CheckContext& context) {
  const auto& limit = context.scenario.expect.latency_max;
  const auto probes = measure_latency(context.history, context.scenario, context.facts);
  if (probes.empty()) return unknown_because(Msg::av_no_probe);
  if (!limit) return unknown_because(Msg::no_limit);
  if (!context.facts.effect_at()) return unknown_because(Msg::lat_no_fault);
  CheckResult result = judge_latency(probes, &ProbeLatency::limited, *limit);
  result.message = {Msg::check_with_allowed, {inner(result.message), duration_value(*limit)}};
  return result;
}

}  // namespace
}  // namespace latency_check

CheckResult judge_latency(const std::vector<ProbeLatency>& probes, Latency ProbeLatency::*part,
                          Nanos limit) {
  CheckResult judged;
  std::optional<Verdict> verdict;
  for (const ProbeLatency& probe : probes) {
    const Latency& latency = probe.*part;
    const auto one = latency_check::judge_probe(latency, limit);
    if (one) verdict = merge(verdict.value_or(one->verdict), one->verdict);
    judged.message =
        clauses(judged.message,
                {Msg::lat_probe, {probe.probe, inner(one ? one->message : latency.problem)}});
    if (latency.slowest && one && one->verdict != Verdict::pass)
      judged.evidence.push_back({latency.slowest->at,
                                 probe.probe,
                                 {Msg::lat_slowest, {DurationValue{latency.slowest->ms}}}});
  }
  judged.verdict = verdict.value_or(Verdict::unknown);
  return judged;
}

const CheckType kLatency{
    .name = "latency",
    .summary = "99 of 100 good answers came within expect.latency_max, during the fault and after",
    .applies = latency_check::applies,
    .judge = latency_check::judge,
};

}  // namespace ernstfall
