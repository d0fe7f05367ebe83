// lab_node: one machine of a lab: how it is reached, its power and its console.
#include <unistd.h>

#include "lab/k3d/k3d_lab.h"
#include "lab/lab.h"
#include "lab/machines/choose.h"
#include "lab/machines/machine.h"
#include "lab/store.h"

namespace ernstfall {

Result<std::vector<std::string>> lab_ssh_argv(const std::string& lab, const std::string& node) {
  if (const auto k3d = K3dLab::open(lab)) {
    ERNSTFALL_TRY(const std::string container, k3d->container_of(node));
    // As with ssh, a further word is a line for the shell.
    const bool has_terminal = ::isatty(STDIN_FILENO) != 0 && ::isatty(STDOUT_FILENO) != 0;
    return Argv{"docker", "exec", has_terminal ? "-it" : "-i", container,
                "sh",     "-c",   R"(eval "${1:-exec sh}")",   "sh"};
  }
  ERNSTFALL_TRY(const Lab opened, Lab::open(lab));
  ERNSTFALL_TRY(const LabNode* found, opened.node(node));
  return Argv{"ssh",
              "-i",
              opened.store.file("id").string(),
              "-o",
              "IdentitiesOnly=yes",
              "-o",
              "UserKnownHostsFile=" + opened.store.file("known_hosts").string(),
              "-o",
              "StrictHostKeyChecking=yes",
              "-o",
              "ConnectTimeout=10",
              "-o",
              "ServerAliveInterval=30",
              "root@" + found->address};
}

Status lab_power(const std::string& lab, const std::string& node, LabPower what, Deadline deadline,
                 const std::stop_token& stop) {
  if (const auto k3d = K3dLab::open(lab)) return k3d->power(node, what, deadline, stop);
  ERNSTFALL_TRY(const Lab opened, Lab::open(lab));
  ERNSTFALL_TRY(const LabNode* found, opened.node(node));
  // One power command per node at a time.
  ERNSTFALL_TRY(const Fd lock, lock_lab(lab, "power-" + node));
  if (stop.stop_requested())
    return fail_at(Errc::cancelled, node, "stopped before the power was switched");
  const auto machine = make_machine(opened, *found);
  if (what != LabPower::on) ERNSTFALL_CHECK(machine->cut_power(deadline));
  if (what == LabPower::off) return {};
  return machine->start(stop);
}

Result<bool> lab_power_status(const std::string& lab, const std::string& node) {
  if (const auto k3d = K3dLab::open(lab)) return k3d->is_on(node);
  ERNSTFALL_TRY(const Lab opened, Lab::open(lab));
  ERNSTFALL_TRY(const LabNode* found, opened.node(node));
  return make_machine(opened, *found)->is_on({});
}

Result<std::string> lab_console(const std::string& lab, const std::string& node,
                                const std::stop_token& stop) {
  if (const auto k3d = K3dLab::open(lab)) return k3d->console(node, stop);
  ERNSTFALL_TRY(const Lab opened, Lab::open(lab));
  ERNSTFALL_TRY(const LabNode* found, opened.node(node));
  return make_machine(opened, *found)->console(stop);
}

}  // namespace ernstfall
