// fit_to_docker: leaves out what cannot be observed there, and aims at the pod instead of the Primary.
#include "harness/input/scenario/fit_to_docker.h"

#include <algorithm>

namespace ernstfall {
namespace {

// A fault between two nodes keeps their names, because the pod may be on the other one.
void aim_at_the_pod(Scenario& scenario) {
  constexpr std::string_view kPrimary = "{primary}";
  if (scenario.faults.size() != 1) return;
  FaultStep& step = scenario.faults.front();
  if (step.on != kPrimary || step.params.contains("from")) return;
  step.on = "service-node";
  if (const std::size_t at = scenario.title.find(kPrimary); at != std::string::npos)
    scenario.title.replace(at, kPrimary.size(), "the service's node");
}

}  // namespace

void fit_to_docker(Scenario& scenario, const Cluster& cluster) {
  const auto leave_out = [&scenario](std::string_view probes) {
    return std::erase_if(scenario.probes, [probes](const ProbeSpec& one) {
             return one.probe.starts_with(probes);
           }) > 0;
  };
  // Its author has described what happens with DRBD.
  if (leave_out("drbd.")) scenario.cause = scenario.effect = "";
  leave_out("node.");
  std::erase_if(scenario.loads, [](const LoadSpec& load) { return load.on_volume; });
  // A scenario without another probe is about uploads, and must not pass without them.
  if (cluster.service && !cluster.service->can_store() &&
      std::ranges::any_of(scenario.probes,
                          [](const ProbeSpec& one) { return one.probe.starts_with("http."); })) {
    leave_out("webdav.");
    scenario.loads.clear();
    scenario.expect.lost_max.reset();
  }
  scenario.outlast_page_cache = false;
  if (cluster.serves_from_pods()) aim_at_the_pod(scenario);
}

}  // namespace ernstfall
