// remedy_testing: a cluster whose names are not the lab's, and the shipped steps for it.
#pragma once

#include "harness/analysis/remedy/steps.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall::remedy_test {

inline Cluster four_nodes() {
  Cluster cluster;
  for (const auto& [name, roles] :
       std::vector<std::pair<std::string, Argv>>{{"dirac", {}},
                                                 {"atlas", {"drbd-primary"}},
                                                 {"borg", {"drbd-secondary"}},
                                                 {"curie", {"ingress", "control"}}}) {
    Node& node = cluster.nodes.emplace_back();
    node.name = name;
    node.roles = roles;
    node.address = fmt::format("192.0.2.{}", cluster.nodes.size());
  }
  cluster.drbd = DrbdConfig{"files", {"atlas", "borg"}};
  cluster.drbd->line_bits_per_s = 20e6;
  cluster.service.emplace().url = "https://files.example/";
  cluster.service->pods = PodSelection{.selector = "app=files"};
  return cluster;
}

inline Step step_for(const std::string& name, const Cluster& cluster, const Variables& set = {}) {
  const Remedies remedies = load_remedies().value();
  return fit_remedy(*find_by(remedies.all, &Remedy::name, name), remedies,
                    variables_of(cluster, set).value());
}

}  // namespace ernstfall::remedy_test
