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
  // `lab` has to outlive it.
  Machine(const Lab& lab, const LabNode& node);
  virtual ~Machine() = default;

  // Creates missing disks, or recreates all of them.
  virtual Status make_disks(bool all_new, const std::stop_token& stop) = 0;
  // Power on: it boots from its disks. Does nothing when it is on.
  virtual Status start(const std::stop_token& stop) = 0;
  // Only data that has reached the disks survives.
  virtual Status cut_power(Deadline deadline) = 0;
  virtual Result<bool> is_on(const std::stop_token&) const { return process().has_value(); }

  // What its serial console printed since it was started.
  virtual Result<std::string> console(const std::stop_token&) const {
    return read_file(file("console.log"));
  }

  // Pauses and resumes the machine.
  virtual Status freeze(Deadline deadline, const std::stop_token& stop) = 0;
  virtual Status go_on(Deadline deadline, const std::stop_token& stop) = 0;

  // save() stores a frozen machine's disks, and its memory if this kind supports that.
  virtual bool saves_memory() const { return true; }
  virtual Status save(Deadline deadline, const std::stop_token& stop) = 0;
  // Starts from the saved state without waiting. A machine with saved memory stays frozen until
  // go_on(); any other boots.
  virtual Status start_saved(const std::stop_token& stop) = 0;

 protected:
  std::filesystem::path file(const std::string& what) const {
    return store_.node_file(node_.name, what);
  }
  // Of a machine that is a process here.
  std::string process_name() const { return machine_process(node_.name); }
  std::optional<ProcessId> process() const { return store_.process(process_name()); }
  bool has_data() const { return topology_.in_pair(node_.name); }
  // A kernel from the image has its modules in the image.
  bool has_modules() const { return file_exists(choice_.kernel + "/modules.img"); }
  std::size_t index() const { return static_cast<std::size_t>(&node_ - topology_.nodes.data()); }
  std::string mac_address() const { return fmt::format("52:54:00:ef:00:{:02x}", index() + 1); }

  const LabStore& store_;
  const Topology& topology_;
  const LabNode& node_;  // one of the topology's
  const std::string image_;
  MachineChoice choice_;
};

// Of the kind that `lab up` chose for this node.
std::unique_ptr<Machine> make_machine(const Lab& lab, const LabNode& node);
std::unique_ptr<Machine> make_qemu_machine(const Lab& lab, const LabNode& node);
std::unique_ptr<Machine> make_user_mode_machine(const Lab& lab, const LabNode& node);
std::unique_ptr<Machine> make_libvirt_machine(const Lab& lab, const LabNode& node);

}  // namespace ernstfall
