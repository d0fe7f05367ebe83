// containers: what Docker and Podman run on a node, without Kubernetes.
#pragma once

#include "harness/foundation/core/node_facts.h"

namespace ernstfall {

struct NodeContainer {
  std::string engine;
  std::string name;
  bool is_running = false;
  std::string restart_policy = {};
  Argv sources = {};          // the node's folders that it mounts
  Argv places = {};           // where the file systems of those are mounted
  Argv boot_conditions = {};  // see engines.sh
  Argv compose_options = {};  // they select its project; empty: Compose did not make it
  std::string compose_folder = {};
  std::string compose_service = {};
  std::string unit = {};  // of systemd, if that runs it

  bool uses(const std::string& mount) const;
  // Whether a restart of the node would start it while nothing is mounted there.
  bool starts_without(const std::string& mount) const;
};

// From the sections of engines.sh. Errc::unsupported: the node has neither engine.
Fact<std::vector<NodeContainer>> containers_of(const NodeFacts& host);

}  // namespace ernstfall
