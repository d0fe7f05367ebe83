// gate: an upgrade as JSON, schema version 1; docs/reference/json.md describes the fields.
#include "harness/analysis/gate/gate.h"

#include "harness/foundation/core/lists.h"
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

void gate_scenario_fields(JsonFields& fields, const GateScenario& scenario) {
  fields("scenario", scenario.name);
  fields("before", scenario.before);
  fields("now", scenario.now);
  fields("violated_before", scenario.violated_before);
  fields("violated_now", scenario.violated_now);
  fields("broken_invariants", scenario.broken_invariants);
  fields("newly_failed", scenario.newly_failed);
  fields("awaits_repeat", scenario.awaits_repeat);
}

OrderedJson rehearsal_of_gate(const GateRehearsal& rehearsal) {
  if (rehearsal.state == GateRehearsal::State::none) return nullptr;
  return {{"verdict", name_of(rehearsal.verdict)},
          {"why", rehearsal.why.english()},
          {"run", rehearsal.folder}};
}

void gate_fields(JsonFields& fields, const GateReport& gate) {
  fields("schema_version", 1);
  fields("cluster", gate.cluster);
  fields("outcome", named(kGateVerdicts, gate.outcome).name);
  fields("why", gate.why.english());
  fields("caveats", pluck(gate.caveats, &Text::english));
  fields("risks", gate.risks);
  fields("repeats", gate.plan.repeats);
  fields("changes", gate.plan.changes);
  fields("scenarios", gate.plan.scenarios, gate_scenario_fields);
  fields("check", OrderedJson::parse(render_json(gate.check)));
  fields("trial", gate.trial);
  fields("rehearsal", rehearsal_of_gate(gate.rehearsal));
  fields("comparison", gate.comparison);
}

}  // namespace

std::string render_json(const GateReport& gate, const View& /*view*/) {
  return dump_json(json_of(gate, gate_fields), 2);
}

}  // namespace ernstfall
