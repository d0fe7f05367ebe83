// k3d_lab: a lab whose nodes are the containers of a k3d cluster. The functions of lab.h pass it here.
#pragma once

#include "lab/lab.h"
#include "lab/store.h"

namespace ernstfall {

class K3dLab {
 public:
  // None if the lab is of another kind, or is not there.
  static std::optional<K3dLab> open(const std::string& lab);
  // Names what is missing, before anything is created.
  static Status check_this_machine(const std::string& lab, const std::stop_token& stop);

  explicit K3dLab(LabStore store) : store_(std::move(store)) {}

  Status up(const LabK3d& k3d, const LabUpOptions& options, const std::stop_token& stop) const;
  Status down(bool purge) const;
  Result<LabStatus> status() const;

  Result<std::string> container_of(const std::string& node) const;
  Status power(const std::string& node, LabPower what, Deadline deadline,
               const std::stop_token& stop) const;
  Result<bool> is_on(const std::string& node) const;
  Result<std::string> console(const std::string& node, const std::stop_token& stop) const;

 private:
  // Errc::refused if somebody else has made a cluster with its name.
  Result<bool> exists(const std::stop_token& stop) const;
  Status run_k3d(const std::string& verb, const Argv& options, const std::stop_token& stop) const;
  Status create(const LabK3d& k3d, const std::stop_token& stop) const;
  std::string owner() const;
  std::string volume_name() const;

  LabStore store_;
};

}  // namespace ernstfall
