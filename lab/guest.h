// guest: what `up` does inside the machines, over SSH.
#pragma once

#include <map>
#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/foundation/remote/remote.h"
#include "lab/lab.h"
#include "lab/machines/machine.h"
#include "lab/store.h"

namespace ernstfall {

// The lab service's /status.php, with the same fields and whitespace as OpenCloud's.
std::string lab_status_page();

// One connection per machine. The calling process must be in the lab's network.
class Guests {
 public:
  // `lab` has to outlive them, and `stop` ends whatever they do.
  static Result<Guests> open(const Lab& lab, const std::stop_token& stop);

  // Waits for all nodes in parallel. An error names the first silent node and quotes its console.
  Status wait_for_ssh(Deadline deadline);
  // Runs a shell script on a node; its text travels on stdin.
  Status script(const std::string& node, const std::string& step, const std::string& text,
                Deadline deadline);
  // Scripts run in parallel across nodes, and in order on each node.
  struct Script {
    std::string node, step, text;
  };
  Status scripts(const std::vector<Script>& all, Deadline deadline);
  // For a service behind an ingress. Leaves both disks as after a clean shutdown.
  Status stop_service(Deadline deadline);
  Status start_service(Deadline deadline);
  // On stock K3s nothing else starts a pod that was ended for the snapshot. In lab/stock_k3s.cpp.
  Status start_stock_pod(Deadline deadline);
  Status flush_disks(Deadline deadline);
  Status set_clocks(Deadline deadline);

  // First start: metadata, first sync skipped, file system, units enabled.
  Status make_drbd(Deadline deadline);
  // Users' files, the services on further resources, and neighbours. In lab/life/start.cpp.
  Status make_life(Deadline deadline);
  Status make_service(Deadline deadline);
  // Connected and UpToDate on both; the service answers 200 through the ingress.
  Status wait_until_healthy(Deadline deadline);

 private:
  Status hand_to_manager(Deadline deadline);
  Status format_resource(const std::string& resource, Deadline deadline);
  // In lab/life/start.cpp. `order` is "start" or "stop".
  Status order_databases(const std::string& order, Deadline deadline);
  Status check_life(Deadline deadline);
  // In lab/stock_k3s.cpp.
  Status install_stock_pods(Deadline deadline);
  // In lab/k3s.cpp.
  Status stop_pod(Deadline deadline);
  Status start_pod(Deadline deadline);
  Status make_k3s(Deadline deadline);
  Status check_k3s(Deadline deadline);
  Status check_health(Deadline deadline);
  Guests(const Lab& lab, std::stop_token stop) : lab_(lab), stop_(std::move(stop)) {}
  Status run(const Script& script, Deadline deadline, const std::stop_token& stop);
  // With the last lines of the node's console.
  tl::unexpected<Error> failed(const std::string& step, const std::string& node, Error error) const;

  const Lab& lab_;
  const Topology& topology_ = lab_.topology;
  std::stop_token stop_;
  std::map<std::string, std::unique_ptr<Remote>> remotes_;
};

}  // namespace ernstfall
