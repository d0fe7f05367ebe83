// machine: creates the Machine for each kind.
#include "lab/machines/machine.h"

namespace ernstfall {

Machine::Machine(const Lab& lab, const LabNode& node)
    : store_(lab.store), topology_(lab.topology), node_(node), image_(lab.state.image) {
  if (lab.state.machines.contains(node.name)) choice_ = lab.state.machines.at(node.name);
}

std::unique_ptr<Machine> make_machine(const Lab& lab, const LabNode& node) {
  if (lab.topology.libvirt) return make_libvirt_machine(lab, node);
  const auto chosen = lab.state.machines.find(node.name);
  const bool is_user_mode =
      chosen != lab.state.machines.end() && chosen->second.kind == MachineKind::uml;
  return is_user_mode ? make_user_mode_machine(lab, node) : make_qemu_machine(lab, node);
}

}  // namespace ernstfall
