// gate: an upgrade as JSON, schema version 1; docs/how-to/upgrade.md describes the fields.
#include "reports/analysis/gate/gate.h"

#include "reports/json/parts.h"

namespace ernstfall {

std::string render_json(const GateReport& gate, const View& /*view*/) {
  ReportJson scenarios = ReportJson::array();
  for (const GateScenario& scenario : gate.plan.scenarios)
    scenarios.push_back(
        {{"scenario", scenario.name}, {"before", scenario.before}, {"now", scenario.now}});
  const ReportJson root{
      {"schema_version", 1},
      {"cluster", gate.cluster},
      {"outcome", gate_outcome_name(gate.outcome)},
      {"repeats", gate.repeats},
      {"changes", gate.plan.changes},
      {"scenarios", std::move(scenarios)},
      {"check", ReportJson::parse(render_json(gate.check))},
      {"trial", or_null(gate.trial)},
      {"comparison",
       gate.comparison ? ReportJson::parse(render_json(*gate.comparison)) : ReportJson()}};
  return dump_json(root, 2);
}

}  // namespace ernstfall
