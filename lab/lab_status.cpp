// lab_status: what a lab consists of and whether it is up; nothing is changed.
#include "lab/drbd_modules.h"
#include "lab/k3d/k3d_lab.h"
#include "lab/lab.h"
#include "lab/machines/choose.h"
#include "lab/machines/machine.h"
#include "lab/store.h"

namespace ernstfall {

namespace fs = std::filesystem;

Result<LabStatus> lab_status(const std::string& lab) {
  if (const auto k3d = K3dLab::open(lab)) return k3d->status();
  LabStatus status;
  status.name = lab;
  if (!LabStore::open(lab)) return status;
  ERNSTFALL_TRY(const Lab opened, Lab::open(lab));
  const auto& [store, topology, state] = opened;
  status.exists = true;
  status.folder = store.folder();
  status.machines = describe_machines(state);
  status.boot_seconds = state.boot_seconds;
  status.has_snapshot = state.has_snapshot;
  const bool network_there = topology.libvirt || store.process("namespace");
  status.up = network_there && state.done.count("service") > 0;
  if (topology.hoster && !store.process("hoster")) status.up = false;
  for (const LabNode& node : topology.nodes) {
    LabNodeStatus one;
    one.name = node.name;
    one.address = node.address;
    if (const auto found = state.machines.find(node.name); found != state.machines.end())
      one.machine = machine_kind_name(found->second.kind);
    ERNSTFALL_TRY(one.powered, make_machine(opened, node)->is_on({}));
    if (const auto process = store.process(machine_process(node.name))) one.pid = process->pid;
    one.ended_by_itself = network_there && store.ended_by_itself(machine_process(node.name));
    status.up = status.up && one.powered;
    status.nodes.push_back(one);
  }
  return status;
}

Result<std::string> lab_kernel(const fs::path& topology_file, const Say& say,
                               const std::stop_token& stop) {
  ERNSTFALL_TRY(const fs::path file,
                named_topology(topology_file.empty() ? "homelab" : topology_file));
  ERNSTFALL_TRY(const Topology topology, load_topology(file));
  if (topology.k3d) return "the nodes of k3d share this machine's kernel\n";
  return describe_kernels(topology, say, stop);
}

Result<fs::path> lab_cluster_file(const std::string& lab) {
  ERNSTFALL_TRY(const LabStore store, LabStore::open(lab));
  if (!file_exists(store.file("cluster.yaml")))
    return fail(Errc::unreachable, "lab {} never came up completely; first: {}", lab,
                lab_command("up", lab));
  return store.file("cluster.yaml");
}

}  // namespace ernstfall
