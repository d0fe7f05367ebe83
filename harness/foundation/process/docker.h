// docker: asks the Docker client of this machine about containers, and switches them.
#pragma once

#include <map>

#include "harness/foundation/process/process.h"

namespace ernstfall {

// Returns what it printed.
Result<std::string> run_docker(Argv words, Deadline deadline, const std::stop_token& stop);
// Why the client failed. Errc::usage: there is no such container.
tl::unexpected<Error> docker_failure(const ProcessResult& result);
Result<bool> is_container_running(const std::string& name, Deadline deadline,
                                  const std::stop_token& stop);
// Off is SIGKILL, because a k3d server that is asked to stop drains itself first.
Status switch_container(const std::string& name, bool on, Deadline deadline,
                        const std::stop_token& stop);
// The last lines that it has printed.
Result<std::string> container_log(const std::string& name, Deadline deadline,
                                  const std::stop_token& stop);

struct PublishedPort {
  std::string address;  // at which this machine reaches it
  int port = 0;
};

struct K3dContainer {
  std::string name;
  std::string role;  // "server", "agent", "loadbalancer" ...
  bool is_running = false;
  std::string owner = {};                   // the label kLabLabel
  std::map<int, PublishedPort> ports = {};  // by the container's own TCP port

  bool is_node() const { return role == "server" || role == "agent"; }
};
inline constexpr const char* kLabLabel = "ernstfall.lab";

// The containers of each k3d cluster, sorted by name.
using K3dClusters = std::map<std::string, std::vector<K3dContainer>>;
Result<K3dClusters> k3d_clusters(const std::stop_token& stop);

}  // namespace ernstfall
