// check_targets: checks every probe's targets before any node is contacted.
#include <algorithm>

#include "probes/probe.h"

namespace ernstfall {
namespace {

std::vector<std::string> what_the_service_lacks(const Scenario& scenario, const Cluster& cluster) {
  std::vector<std::string> lines;
  if (!cluster.service) return lines;
  for (const ProbeSpec& spec : scenario.probes) {
    const ProbeType* type = find_probe(spec.probe);
    if (type == nullptr || type->needs_node) continue;
    if (cluster.service->has_client() && !type->works_with_client)
      lines.push_back(fmt::format("{}: {}: cluster {} has no `service.url`", spec.place, spec.probe,
                                  cluster.name));
  }
  return lines;
}

}  // namespace

Status check_probe_targets(const Scenario& scenario, const Cluster& cluster) {
  std::vector<std::string> lines = what_the_service_lacks(scenario, cluster);
  for (const ProbeSpec& spec : scenario.probes) {
    const ProbeType* type = find_probe(spec.probe);
    if (type == nullptr || !type->needs_node || type->applies == nullptr) continue;
    ERNSTFALL_TRY(const std::vector<std::string> targets, resolve_targets(spec.on, cluster));
    if (std::ranges::any_of(targets, [&](const std::string& target) {
          return type->applies(cluster, *cluster.find_node(target));
        }))
      continue;
    lines.push_back(fmt::format("{}: {} has nothing to watch on {}",
                                spec.place.empty() ? scenario.source.string() : spec.place,
                                spec.probe, spec.on == "*" ? "any node" : spec.on));
  }
  if (lines.empty()) return {};
  return fail(Errc::usage, "{}", join(lines, "\n"));
}

bool watches_service(const Scenario& scenario) {
  return std::ranges::any_of(scenario.probes, [](const ProbeSpec& spec) {
    const ProbeType* type = find_probe(spec.probe);
    return type != nullptr && type->service_rank > 0;
  });
}

}  // namespace ernstfall
