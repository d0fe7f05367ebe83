// outages: the parts of result.json about a run's outages, and where their time went.
#include "harness/analysis/run/json/result.h"
#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

void phase_fields(JsonFields& fields, const PhaseSpan& phase) {
  fields("until", phase.until->name);
  fields.ms("begin_ms", phase.begin);
  fields.ms("end_ms", phase.end);
  fields.ms("lower_ms", phase.lower_ns);
  fields.ms("upper_ms", phase.upper_ns);
  fields("unordered", phase.unordered);
  fields("governed_by", phase.governed_by);
  fields("beside", phase.beside);
  fields("proof", phase.proof);
}

void past_ingress_fields(JsonFields& fields, const PastIngress& answers) {
  fields("node", answers.node);
  fields("answered_ms", answers.answered_ms);
}

// `rto` and each entry of `outages` share these.
void shared_outage_fields(JsonFields& fields, const OutageResult& outage) {
  fields("probe", outage.probe);
  fields("lower_ms", outage.lower_ms);
  fields("upper_ms", outage.upper_ms);
  fields("probe_period_ms", outage.probe_period_ms);
  fields("recovered_by", outage.recovered_by);
  fields.ms("down_at", outage.down_at);
  fields.ms("up_at", outage.up_at);
  fields("past_ingress", outage.past_ingress, past_ingress_fields);
  fields("last_hop", outage.cause.cause, [&outage](JsonFields& of_hop, const Hop& hop) {
    of_hop("kind", hop.kind);
    of_hop("name", hop.name);
    of_hop.or_null("reason", outage.cause.reason);
  });
  fields.ms("only_slow_from_ms", outage.cause.slow_from);
  fields("problem", outage.problem);
  fields("ended_by_test_ms", outage.ended_by_test_ms);
  fields("reaction_ms", outage.reaction_ms);
}

void way_back_fields(JsonFields& fields, const OutageValue& outage) {
  fields("lower_ms", outage.lower_ms);
  fields("upper_ms", outage.upper_ms);
  fields("outage_observed", outage.observed);
}

// About the longest outage that is judged.
void rto_fields(JsonFields& fields, const RunReport& report) {
  shared_outage_fields(fields, report.longest_outage());
  fields("outage_observed", report.longest_outage().outage_observed);
  fields("outages", report.longest_outage().outages);
  fields("allowed_ms", report.rto_allowed_ms);
  fields("back_after_allowed_ms", report.back_after_allowed_ms);
  fields("redundancy_restored_ms", upper_of(report.rto.redundancy_ms));
  fields("redundancy_lower_ms", lower_of(report.rto.redundancy_ms));
  fields("redundancy_allowed_ms", report.redundancy_allowed_ms);
  fields("redundancy_ended_by_test_ms", report.rto.redundancy_ms.value_or(Bounds()).ended_by_test);
  fields("way_back", report.rto.failback, way_back_fields);
}

void found_step_fields(JsonFields& fields, const FoundStep& found) {
  const Milestone seen = found.milestone.value_or(Milestone());
  fields("name", found.step->name);
  fields.only_if(found.milestone.has_value(), "at_ms", to_ms(seen.at));
  fields.only_if(found.milestone.has_value(), "lower_ms", to_ms(seen.lower));
  fields.only_if(found.milestone.has_value(), "upper_ms", to_ms(seen.upper));
  fields("proof", seen.proof);
  fields("gap", found.gap);
  fields("unordered_with", pluck(found.unordered_with, &StepType::name));
}

void recovery_steps_fields(JsonFields& fields, const RecoverySteps& recovery) {
  fields("boundaries", recovery.boundaries, found_step_fields);
  fields("largest", recovery.largest == nullptr ? "" : recovery.largest->name);
  fields("largest_governed_by", recovery.largest_governed_by);
  fields("or_largest", pluck(recovery.or_largest, &StepType::name));
}

void prediction_input_fields(JsonFields& fields, const Prediction::Input& input) {
  fields("name", input.name);
  fields("value", input.value);
  fields("from", input.from);
}

void prediction_fields(JsonFields& fields, const Prediction& prediction) {
  fields("name", prediction.name);
  fields("verdict", prediction.verdict);
  fields("lower_ms", prediction.lower_ms);
  fields("upper_ms", prediction.upper_ms);
  fields("measured_lower_ms", prediction.measured_lower_ms);
  fields("measured_upper_ms", prediction.measured_upper_ms);
  fields("formula", prediction.formula);
  fields("source", prediction.source);
  fields("inputs", prediction.inputs, prediction_input_fields);
  fields("finding", prediction.finding);
  fields("why", prediction.why);
}

void clock_rate_fields(JsonFields& fields, const ClockRate& rate) {
  fields.ms("from_ms", rate.from);
  fields.ms("until_ms", rate.until);
  fields("lower_ppm", rate.lower_ppm);
  fields("upper_ppm", rate.upper_ppm);
}

void clock_step_fields(JsonFields& fields, const ClockStep& step) {
  fields.ms("from_ms", step.from);
  fields.ms("until_ms", step.until);
  fields.ms("by_lower_ms", step.by.lower_ns);
  fields.ms("by_upper_ms", step.by.upper_ns);
}

void clock_fields(JsonFields& fields, const NodeClockSummary& clock) {
  const ClockBounds offset = clock.offset.value_or(ClockBounds());
  const ClockModel::Drift drift = clock.drift.value_or(ClockModel::Drift());
  fields("node", clock.node);
  fields("round_trips", clock.round_trips);
  fields("one_way", clock.one_way);
  fields("silent", clock.silent);
  fields.only_if(clock.offset.has_value(), "offset_ms", to_ms(offset.middle_ns()));
  fields.only_if(clock.offset.has_value(), "uncertainty_ms", to_ms(offset.uncertainty_ns()));
  fields.only_if(clock.offset.has_value(), "at_ms", to_ms(clock.offset_at));
  fields.only_if(clock.offset.has_value(), "uncertainty_max_ms", to_ms(clock.uncertainty_max_ns));
  fields.only_if(clock.drift.has_value(), "drift_lower_ppm", drift.lower_ppm);
  fields.only_if(clock.drift.has_value(), "drift_upper_ppm", drift.upper_ppm);
  fields("rates", clock.rates, clock_rate_fields);
  fields("steps", clock.steps, clock_step_fields);
}

}  // namespace

void outages_fields(JsonFields& fields, const RunReport& report) {
  fields("rto", report, rto_fields);
  fields("outages", report.outages, [&report](JsonFields& of_outage, const OutageResult& outage) {
    of_outage("number", outage.number);
    of_outage("is_faults_own", outage.number == report.rto.number);
    of_outage("is_judged", outage.is_judged);
    of_outage("followed", outage.followed);
    of_outage.ms("followed_at", outage.followed_at);
    of_outage("kind", outage.kind);
    of_outage("affected", outage.affected);
    of_outage("sent", outage.sent);
    of_outage("failed", outage.failed);
    shared_outage_fields(of_outage, outage);
    of_outage("until_undo_ms", outage.until_undo_ms);
    of_outage("within_limit", outage.within_limit);
    of_outage("back_in_time", outage.back_in_time);
    of_outage("phases", outage.phases, phase_fields);
  });
  fields("fault_outage_ms", report.rto.outage());
  fields("all_outages_ms", report.all_outages());
}

void timeline_fields(JsonFields& fields, const RunReport& report) {
  fields("phases", report.phases, phase_fields);
  fields("recovery", report.recovery, recovery_steps_fields);
  fields("predictions", report.predictions, prediction_fields);
  fields("clocks", report.clocks, clock_fields);
}

}  // namespace ernstfall
