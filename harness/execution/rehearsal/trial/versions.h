// versions: the old and the new version of the service on the copy, as units or as a pod.
#pragma once

#include <memory>

#include "harness/execution/rehearsal/trial/trial.h"

namespace ernstfall::trial {

enum class Version { running, next };

// The times are those that a real upgrade would take too, without our own setting up.
class Versions {
 public:
  virtual ~Versions() = default;
  virtual Status look_ahead() = 0;               // see trial.h
  virtual Result<Text> fetch() = 0;              // says what the new version is
  virtual Argv not_tried() const { return {}; }  // after fetch(): settings of the new version
  virtual Status choose(Version version) = 0;
  virtual Result<Nanos> run_before_start(const std::string& command) = 0;
  virtual Result<Nanos> start() = 0;
  // Whether what supervises the service would have let it live so far. `said` is what a later step
  // has printed. The text says how long a start may take.
  virtual Result<Text> judge_supervision(const Argv& /*said*/) { return Text(); }
};

std::unique_ptr<Versions> unit_versions(const Site& site);
std::unique_ptr<Versions> pod_versions(const Site& site);

// In the target's unit, or in its running container.
Result<Nanos> run_command(const Site& site, const std::string& command);

}  // namespace ernstfall::trial
