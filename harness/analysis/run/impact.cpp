// impact: deals the outages of the reading and the writing probe out to the steps.
#include "harness/analysis/run/impact.h"

#include "harness/analysis/verdict/observer.h"
#include "harness/foundation/core/lists.h"
#include "probes/catalog.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

OutageValue outage_in(const Disturbance& step, const ProbeOutages& found, const RunFacts& facts) {
  if (!found.good_before || found.observed_until <= step.from) return {};
  OutageValue sum{0, 0};
  for (const Outage& outage : found.outages) {
    // A request that the fault cut short was sent before it.
    if (outage.first_bad->ended <= step.from || outage.first_bad->ended > step.until) continue;
    sum.observed = true;
    if (const auto at =
            test_stepped_in(facts, outage.began_by, outage.ended_by.value_or(facts.end)))
      sum.ended_by_test_ms =
          *sum.lower_ms + to_ms(std::min(outage.lower_ns(), *at - outage.began_by));
    *sum.lower_ms += to_ms(outage.lower_ns());
    const auto upper = outage.upper_ns();
    sum.upper_ms =
        upper && sum.upper_ms ? std::optional(*sum.upper_ms + to_ms(*upper)) : std::nullopt;
  }
  return sum;
}

}  // namespace

std::vector<Impact> impacts_of(const CheckContext& run) {
  const auto courses = service_probe_courses(run.history, run.facts.effect_at(), run.scenario);
  const auto outages_of = [&courses](const ProbeType& probe) {
    const ProbeCourse* course = find_by(
        courses, [](const ProbeCourse& one) { return one.source->kind; }, probe.name);
    return course == nullptr ? ProbeOutages() : course->found;
  };
  const ProbeOutages reads = outages_of(kWebdavRead);
  const ProbeOutages writes = outages_of(kWebdavWrite);
  std::vector<Impact> impacts;
  for (const Disturbance& step : disturbances(run)) {
    Impact& impact = impacts.emplace_back(Impact{step, {}, {}, impacts.empty()});
    impact.may_give_way = run.scenario.expect.recovers && !run.scenario.expect.undisturbed;
    if (was_blind(run.history, step.from, step.until)) continue;
    impact.downloads = outage_in(step, reads, run.facts);
    impact.uploads = outage_in(step, writes, run.facts);
  }
  return impacts;
}

std::optional<double> likely_ms(const OutageValue& outage) {
  if (!outage.lower_ms) return std::nullopt;
  return (*outage.lower_ms + outage.upper_ms.value_or(*outage.lower_ms)) / 2;
}

}  // namespace ernstfall
