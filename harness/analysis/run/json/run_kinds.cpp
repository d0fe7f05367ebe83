// run_kinds: what result.json says about a rehearsal, an upgrade trial, a load of users or a series.
#include "harness/analysis/run/json/result.h"

namespace ernstfall {
namespace {

void disk_difference_fields(JsonFields& fields, const DiskCoverage::Difference& difference) {
  fields("offset_bytes", difference.offset_bytes);
  fields("bytes", difference.bytes);
  fields.or_null("file", difference.file);
}

void disk_coverage_fields(JsonFields& fields, const DiskCoverage& coverage) {
  fields("compared_bytes", coverage.compared_bytes);
  fields("used_bytes", coverage.used_bytes);
  fields("compared_share", coverage.compared_share);
  fields("round_ms", coverage.round_ms);
  fields("differing_bytes", coverage.differing_bytes());
  fields("differences", coverage.differences, disk_difference_fields);
}

OrderedJson copy_steps_json(const std::vector<RehearsalResult::Step>& steps) {
  OrderedJson all;
  for (const RehearsalResult::Step& step : steps)
    all[std::string(step.name)] = {{"verdict", name_of(step.verdict)}, {"what", step.what}};
  return all;
}

void power_cut_fields(JsonFields& fields, const RpoResult& cut) {
  if (cut.seen == LossSeen::nowhere) return fields("unknown_because", cut.unseen_because);
  fields("acknowledged", cut.acknowledged);
  fields("lost", cut.lost + cut.stuck);
  fields("unaudited", cut.unaudited);
  fields.only_if(cut.seconds.has_value(), "window_ms", cut.seconds.value_or(0) * 1000);
  fields("is_lower_bound", cut.is_lower_bound);
  fields("takes_uploads", cut.takes_uploads);
}

void use_fields(JsonFields& fields, const ResourceUse& use) {
  fields("node", use.node);
  fields("resource", use.resource);
  fields("share", use.share);
}

void ramp_step_fields(JsonFields& fields, const CapacityStep& step) {
  fields("clients", step.clients);
  fields("bits_per_s", step.bits_per_s);
  fields("uses", step.uses, use_fields);
}

}  // namespace

void json_fields(JsonFields& fields, const RehearsalResult& rehearsal) {
  fields("node", rehearsal.node);
  fields("verdict", rehearsal.verdict);
  fields("summary", rehearsal.summary);
  fields("evidence_level", rehearsal.evidence_level);
  fields("mounted_ms", rehearsal.mounted_ms);
  fields("service_up_ms", rehearsal.service_up_ms);
  fields("pause_ms", rehearsal.pause_ms);
  fields("resync_bytes", rehearsal.resync_bytes);
  fields("predicted_outage_ms", rehearsal.predicted_outage_ms);
  fields("coverage", rehearsal.coverage, disk_coverage_fields);
  fields("tried", rehearsal.tried);
  fields("only_read", rehearsal.only_read);
  fields("not_covered", rehearsal.not_covered);
  fields("steps", copy_steps_json(rehearsal.steps));
  fields.if_set("power_cut", rehearsal.power_cut, power_cut_fields);
}

void json_fields(JsonFields& fields, const TrialResult& trial) {
  fields("node", trial.node);
  fields("verdict", trial.verdict);
  fields("summary", trial.summary);
  fields("downtime_ms", trial.downtime_ms);
  fields("migration_ms", trial.migration_ms);
  fields("rollback", trial.rollback);
  fields("all_users", trial.all_users);
  fields("not_tried", trial.not_tried);
  fields.or_null("counts", trial.counts);
  fields("steps", copy_steps_json(trial.steps));
}

void json_fields(JsonFields& fields, const KindResult& kind) {
  fields("kind", kind.kind);
  fields("file_bytes", kind.bytes);
  fields("verdict", kind.verdict);
  fields("uploads", kind.uploads);
  fields("in_time", kind.copied);
  fields("stored_ms", kind.stored_ms);
  fields("second_copy_ms", kind.second_copy_ms);
  fields.or_null("problem", kind.problem);
}

void json_fields(JsonFields& fields, const CapacityResult& ramp) {
  fields("of", ramp.uploads ? "uploads" : "downloads");
  fields.or_null("node", ramp.server);
  fields("file_bytes", ramp.file_bytes);
  fields("bits_per_s", ramp.bits_per_s());
  fields("end", ramp.end);
  fields.or_null("problem", ramp.why);
  fields("ran_out", ramp.ran_out(), use_fields);
  fields("steps", ramp.steps, ramp_step_fields);
}

void json_fields(JsonFields& fields, const Impact& step) {
  fields("fault", step.fault);
  fields("node", step.node);
  fields.or_null("unit", step.unit);
  fields("length_ms", step.length_ms);
  fields("downloads", step.downloads);
  fields("uploads", step.uploads);
  fields.or_null("server", step.server);
  fields.only_if(step.resets_known, "reset", step.reset);
  fields("server_stopped", step.server_stopped);
  fields.or_null("taken_over_by", step.taken_over_by);
}

}  // namespace ernstfall
