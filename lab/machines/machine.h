// machine: the interface to a lab machine. Each kind implements Machine in one file here, and has a
// line in make_machine() and choose_machines().
#pragma once

#include <memory>
#include <stop_token>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "lab/store.h"
#include "lab/topology.h"

namespace ernstfall {

class Machine {
 public:
  virtual ~Machine() = default;

  // Creates missing disks, or recreates all of them.
  virtual Status make_disks(bool all_new, const std::stop_token& stop) = 0;
  // Power on: it boots from its disks. Does nothing when it is on.
  virtual Status start(const std::stop_token& stop) = 0;
  // Only data that has reached the disks survives.
  virtual Status cut_power(Deadline deadline) = 0;
  virtual Result<bool> is_on(const std::stop_token& stop) const = 0;

  // What its serial console printed since it was started.
  virtual Result<std::string> console(const std::stop_token& stop) const = 0;

  // Pauses and resumes the machine.
  virtual Status freeze(Deadline deadline, const std::stop_token& stop) = 0;
  virtual Status go_on(Deadline deadline, const std::stop_token& stop) = 0;

  // save() stores a frozen machine's disks, and its memory if this kind supports that.
  virtual bool saves_memory() const = 0;
  virtual Status save(Deadline deadline, const std::stop_token& stop) = 0;
  // Starts from the saved state without waiting. A machine with saved memory stays frozen until
  // go_on(); any other boots.
  virtual Status start_saved(const std::stop_token& stop) = 0;
};

// `machine` says what kind it is and which kernel it has.
std::unique_ptr<Machine> make_machine(const LabStore& store, const Topology& topology,
                                      const LabNode& node, const LabState& state);

std::unique_ptr<Machine> make_qemu_machine(const LabStore& store, const Topology& topology,
                                           const LabNode& node, const LabState& state);
std::unique_ptr<Machine> make_user_mode_machine(const LabStore& store, const Topology& topology,
                                                const LabNode& node, const LabState& state);
std::unique_ptr<Machine> make_libvirt_machine(const LabStore& store, const Topology& topology,
                                              const LabNode& node, const LabState& state);

// A unique address for each node's network card.
std::string mac_address(const Topology& topology, const LabNode& node);

}  // namespace ernstfall
