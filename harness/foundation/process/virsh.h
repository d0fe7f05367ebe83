// virsh: libvirt's client program, here or on another host.
#pragma once

#include <string>

#include "harness/foundation/process/process.h"

namespace ernstfall {

class Virsh {
 public:
  // As `virsh --connect` takes it: qemu:///system, qemu+ssh://root@host.example/system.
  explicit Virsh(const std::string& uri);

  // What the command printed. Errc::usage: there is no such domain.
  Result<std::string> run(const Argv& command, Deadline deadline,
                          const std::stop_token& stop) const;
  // Whether the domain has power; a paused one has.
  Result<bool> is_on(const std::string& domain, Deadline deadline,
                     const std::stop_token& stop) const;

 private:
  std::string connection_;
};

}  // namespace ernstfall
