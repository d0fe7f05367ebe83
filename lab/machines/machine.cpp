// machine: creates the Machine for each kind.
#include "lab/machines/machine.h"

namespace ernstfall {

std::unique_ptr<Machine> make_machine(const LabStore& store, const Topology& topology,
                                      const LabNode& node, const LabState& state) {
  if (topology.libvirt) return make_libvirt_machine(store, topology, node, state);
  const auto found = state.machines.find(node.name);
  const MachineKind kind =
      found == state.machines.end() ? MachineKind::automatic : found->second.kind;
  if (kind == MachineKind::uml) return make_user_mode_machine(store, topology, node, state);
  return make_qemu_machine(store, topology, node, state);
}

std::string mac_address(const Topology& topology, const LabNode& node) {
  for (std::size_t i = 0; i < topology.nodes.size(); ++i)
    if (topology.nodes[i].name == node.name) return fmt::format("52:54:00:ef:00:{:02x}", i + 1);
  return "52:54:00:ef:00:ff";
}

}  // namespace ernstfall
