// row_json: a whole row, as memory.sqlite keeps it. Of each part it has what some judge reads.
#include "harness/analysis/table/row.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

void traits_field(JsonFields& fields, FaultTraits& traits) {
  const std::vector<std::string_view> known = traits.names();
  std::vector<std::string> names(known.begin(), known.end());
  fields("traits", names);
  if (fields.input() != nullptr)
    for (const std::string& name : names) traits.add(name);
}

struct RowParts {
  void operator()(JsonFields& fields, FaultResult& fault) const {
    fields("fault", fault.fault);
    fields("node", fault.node);
    traits_field(fields, fault.traits);
    fields("outcome", fault.outcome);
    fields("confirmed_at", fault.confirmed_at);
    fields("effect_at", fault.effect_at);
    fields("undo_begin_at", fault.undo_begin_at);
    fields("undone_at", fault.undone_at);
    fields("reset_at", fault.reset_at);
  }
  void operator()(JsonFields& fields, StepCost& step) const {
    fields("node", step.node);
    fields("is_first", step.is_first);
    fields("was_taken_over", step.was_taken_over);
    fields("downloads", step.downloads);
    fields("uploads", step.uploads);
    fields("reset", step.reset);
    fields("harm", step.harm);
  }
  void operator()(JsonFields& fields, CheckResult& check) const {
    fields("name", check.name);
    fields("verdict", check.verdict);
    fields("message", check.message);
    fields.if_set("evidence", check.evidence, *this);
  }
  void operator()(JsonFields& fields, Evidence& evidence) const {
    fields("at", evidence.at);
    fields("source", evidence.source);
    fields("text", evidence.text);
  }
  void operator()(JsonFields& fields, OutageFigures& outage) const {
    fields("lower_ms", outage.lower_ms);
    fields("upper_ms", outage.upper_ms);
    fields("observed", outage.outage_observed);
    fields("ended_by_test_ms", outage.ended_by_test_ms);
    fields("recovered_by", outage.recovered_by);
    fields("affected", outage.affected);
    fields("problem", outage.problem);
  }
  void operator()(JsonFields& fields, RunPhase& phase) const {
    fields("from", phase.from);
    fields("until", phase.until);
    fields("ms", phase.ms);
  }
  void operator()(JsonFields& fields, RpoResult& rpo) const {
    fields("acknowledged", rpo.acknowledged);
    fields("lost", rpo.lost);
    fields("stuck", rpo.stuck);
    fields("stuck_for_good", rpo.stuck_for_good);
    fields("unaudited", rpo.unaudited);
    fields("seconds", rpo.seconds);
    fields("rate_hz", rpo.rate_hz);
    fields("is_lower_bound", rpo.is_lower_bound);
    fields("takes_uploads", rpo.takes_uploads);
    fields("cuts", rpo.cuts);
  }
  void operator()(JsonFields& fields, RehearsedStandby& standby) const {
    fields("verdict", standby.verdict);
    fields("summary", standby.summary);
    fields("predicted_ms", standby.predicted_ms);
    fields("predicted_by", standby.predicted_by);
    fields("cut", standby.cut, *this);
    fields("cut_words", standby.cut_words);
  }
  void operator()(JsonFields& fields, ProbeLatency& probe) const {
    fields("probe", probe.probe);
    fields("before_p50", probe.before.p50, *this);
    fields("p50", probe.during.p50, *this);
    fields("p99", probe.during.p99, *this);
    fields("answers", probe.during.answers);
    fields("half_took_ms", probe.during.half_took_ms);
    fields("problem", probe.during.problem);
  }
  void operator()(JsonFields& fields, Latency::Value& value) const {
    fields("ms", value.ms);
    fields("lower_ms", value.lower_ms);
  }
  void operator()(JsonFields& fields, AnswersDuringFault& answers) const {
    fields("good", answers.good);
    fields("bad", answers.bad);
    fields("answered", answers.answered);
    fields("p99_ms", answers.p99_ms);
  }
};

}  // namespace

void row_fields(JsonFields& fields, RunRow& row) {
  kept_fields(fields, row);
  fields("title", row.title);
  fields("cause", row.cause);
  fields("effect", row.effect);
  fields("versions", row.versions);
  fields("why_not", row.why_not);
  fields("may_hide", row.may_hide);
  fields("is_cut", row.is_cut);
  fields("blind", row.blind);
  fields("soak", row.soak);
  fields("is_series", row.is_series);
  fields("is_overload", row.is_overload);
  fields("faults", row.faults, RowParts());
  fields("impacts", row.impacts, RowParts());
  fields("checks", row.checks, RowParts());
  fields("longest", row.longest, RowParts());
  fields("worst_ended", row.worst_ended, RowParts());
  fields("later_outages", row.later_outages);
  fields("failback", row.failback);
  fields("reaction_ms", row.reaction_ms);
  fields("probe_period_ms", row.probe_period_ms);
  fields("scatter_ms", row.scatter_ms);
  fields("phases", row.phases, RowParts());
  fields("largest_phase", row.largest_phase);
  fields("largest_governed_by", row.largest_governed_by);
  fields("path_advice", row.path_advice);
  fields("lone_hops", row.lone_hops);
  fields("redundancy_ms", row.redundancy_ms);
  fields("rpo", row.rpo, RowParts());
  fields("blocks_acknowledged", row.blocks_acknowledged);
  fields("lost_data", row.lost_data);
  fields("latencies", row.latencies, RowParts());
  fields("answers", row.answers, RowParts());
  fields("second_copy", row.second_copy);
  fields("standbys", row.standbys, RowParts());
}

}  // namespace ernstfall
