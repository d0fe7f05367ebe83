// versions: the old and the new version of the service on the copy, as units or as a pod.
#pragma once

#include <memory>

#include "harness/rehearsal/trial/trial.h"

namespace ernstfall::trial {

enum class Version { running, next };

// The times are those that a real upgrade would take too, without our own setting up.
class Versions {
 public:
  virtual ~Versions() = default;
  virtual Result<Text> fetch() = 0;  // says what the new version is
  virtual Status choose(Version version) = 0;
  virtual Result<Nanos> run_before_start(const std::string& command) = 0;
  virtual Result<Nanos> start() = 0;
};

std::unique_ptr<Versions> unit_versions(const Site& site);
std::unique_ptr<Versions> pod_versions(const Site& site);

// In the target's unit, or in its running container.
Result<Nanos> run_command(const Site& site, const std::string& command);

}  // namespace ernstfall::trial
