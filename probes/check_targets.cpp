// check_targets: checks every probe's targets before any node is contacted.
#include <algorithm>

#include "probes/probe.h"

namespace ernstfall {

Status check_probe_targets(const Scenario& scenario, const Cluster& cluster) {
  ScenarioProblems problems(scenario.source);
  for (const ProbeSpec& spec : scenario.probes)
    if (const ProbeType* type = find_probe(spec.probe);
        type != nullptr && !type->needs_node && !type->works_with_client && cluster.service &&
        cluster.service->has_client())
      problems.add(spec.place,
                   fmt::format("{}: cluster {} has no `service.url`", spec.probe, cluster.name));
  for (const ProbeSpec& spec : scenario.probes) {
    const ProbeType* type = find_probe(spec.probe);
    if (type == nullptr || !type->needs_node || type->applies == nullptr) continue;
    ERNSTFALL_TRY(const std::vector<std::string> targets, resolve_targets(spec.on, cluster));
    if (std::ranges::any_of(targets, [&](const std::string& target) {
          return type->applies(cluster, *cluster.find_node(target));
        }))
      continue;
    problems.add(spec.place, spec.probe + " has nothing to watch on " +
                                 (spec.on == "*" ? "any node" : spec.on));
  }
  return problems.status();
}

bool watches_service(const Scenario& scenario) {
  return std::ranges::any_of(scenario.probes, [](const ProbeSpec& spec) {
    const ProbeType* type = find_probe(spec.probe);
    return type != nullptr && type->service_rank > 0;
  });
}

}  // namespace ernstfall
