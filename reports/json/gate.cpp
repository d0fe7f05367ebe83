// gate: an upgrade as JSON, schema version 1; docs/how-to/upgrade.md describes the fields.
#include "harness/analysis/gate/gate.h"

#include "reports/json/parts.h"

namespace ernstfall {

std::string render_json(const GateReport& gate, const View& /*view*/) {
  OrderedJson scenarios = OrderedJson::array();
  for (const GateScenario& scenario : gate.plan.scenarios)
    scenarios.push_back(
        {{"scenario", scenario.name}, {"before", scenario.before}, {"now", scenario.now}});
  const OrderedJson root{
      {"schema_version", 1},
      {"cluster", gate.cluster},
      {"outcome", gate_outcome_name(gate.outcome)},
      {"repeats", gate.repeats},
      {"changes", gate.plan.changes},
      {"scenarios", std::move(scenarios)},
      {"check", OrderedJson::parse(render_json(gate.check))},
      {"trial", json_of(gate.trial)},
      {"comparison",
       gate.comparison ? OrderedJson::parse(render_json(*gate.comparison)) : OrderedJson()}};
  return dump_json(root, 2);
}

}  // namespace ernstfall
