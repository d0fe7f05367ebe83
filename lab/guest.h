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
  static Result<Guests> open(const LabStore& store, const Topology& topology);

  // Waits for all nodes in parallel. An error names the first silent node and quotes its console.
  Status wait_for_ssh(Deadline deadline, const std::stop_token& stop);
  // Runs a shell script on a node; its text travels on stdin.
  Status script(const std::string& node, const std::string& step, const std::string& text,
                Deadline deadline, const std::stop_token& stop);
  // Scripts run in parallel across nodes, and in order on each node.
  struct Script {
    std::string node, step, text;
  };
  Status scripts(const std::vector<Script>& all, Deadline deadline, const std::stop_token& stop);
  // For a service behind an ingress. Leaves both disks as after a clean shutdown.
  Status stop_service(Deadline deadline, const std::stop_token& stop);
  Status start_service(Deadline deadline, const std::stop_token& stop);
  // On stock K3s nothing else starts a pod that was ended for the snapshot. In lab/stock_k3s.cpp.
  Status start_stock_pod(Deadline deadline, const std::stop_token& stop);
  Status flush_disks(Deadline deadline, const std::stop_token& stop);
  Status set_clocks(Deadline deadline, const std::stop_token& stop);

  // First start: metadata, first sync skipped, file system, units enabled.
  Status make_drbd(Deadline deadline, const std::stop_token& stop);
  // Users' files, the services on further resources, and neighbours. In lab/life/start.cpp.
  Status make_life(Deadline deadline, const std::stop_token& stop);
  Status make_service(Deadline deadline, const std::stop_token& stop);
  // Connected and UpToDate on both; the service answers 200 through the ingress.
  Status wait_until_healthy(Deadline deadline, const std::stop_token& stop);

 private:
  Status set_clock(const std::string& node, Deadline deadline, const std::stop_token& stop);
  Status hand_to_manager(Deadline deadline, const std::stop_token& stop);
  Status format_resource(const std::string& resource, Deadline deadline,
                         const std::stop_token& stop);
  // In lab/life/start.cpp. `order` is "start" or "stop".
  Status order_databases(const std::string& order, Deadline deadline, const std::stop_token& stop);
  Status check_life(Deadline deadline, const std::stop_token& stop);
  // In lab/stock_k3s.cpp.
  Status install_stock_pods(Deadline deadline, const std::stop_token& stop);
  // In lab/k3s.cpp.
  Status stop_pod(Deadline deadline, const std::stop_token& stop);
  Status start_pod(Deadline deadline, const std::stop_token& stop);
  Status make_k3s(Deadline deadline, const std::stop_token& stop);
  Status check_k3s(Deadline deadline, const std::stop_token& stop);
  Status check_health(Deadline deadline, const std::stop_token& stop);
  Guests(const LabStore& store, const Topology& topology) : store_(store), topology_(topology) {}
  std::unique_ptr<Machine> machine(const std::string& node) const;
  Error with_console(Error error, const std::string& node) const;

  LabStore store_;
  Topology topology_;
  std::map<std::string, std::unique_ptr<Remote>> remotes_;
};

}  // namespace ernstfall
