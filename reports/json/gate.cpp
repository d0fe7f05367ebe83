// gate: an upgrade as JSON, schema version 1; docs/how-to/upgrade.md describes the fields.
#include "harness/analysis/gate/gate.h"

#include "reports/json/parts.h"

namespace ernstfall {
namespace {

void gate_scenario_fields(JsonFields& fields, const GateScenario& scenario) {
  fields("scenario", scenario.name);
  fields("before", scenario.before);
  fields("now", scenario.now);
}

void gate_fields(JsonFields& fields, const GateReport& gate) {
  fields("schema_version", 1);
  fields("cluster", gate.cluster);
  fields("outcome", named(kGateVerdicts, gate.outcome).name);
  fields("repeats", gate.repeats);
  fields("changes", gate.plan.changes);
  fields("scenarios", gate.plan.scenarios, gate_scenario_fields);
  fields("check", OrderedJson::parse(render_json(gate.check)));
  fields("trial", gate.trial);
  fields("comparison", gate.comparison);
}

}  // namespace

std::string render_json(const GateReport& gate, const View& /*view*/) {
  return dump_json(json_of(gate, gate_fields), 2);
}

}  // namespace ernstfall
