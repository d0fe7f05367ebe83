// rehearsal: what a run does around the fault drbd.rehearse, which only makes the copy and removes
// it. Each step is recorded; probes/checks/rehearsal.h judges them.
#pragma once

#include "harness/run/context.h"
#include "harness/run/rehearsal/owed_files.h"
#include "harness/run/rehearsal/pod.h"

namespace ernstfall {

void record_rehearsal_step(RunContext& run, const std::string& standby, std::string_view step,
                           const Result<Text>& result, nlohmann::json numbers);

class Rehearsal {
 public:
  // Asks for all that needs no copy.
  Rehearsal(RunContext& run, const PlannedStep& planned, std::stop_token stop);
  // Why no copy may be made; empty if one may.
  Text refusal() const;
  // Right before the copy is made. What was acknowledged until now has to be in it.
  void flush_primary();
  // While the copy is there. Returns at once when something happens to the Primary.
  void examine_copy(const std::stop_token& stop);

 private:
  NodeCall on(const std::string& node) const;
  Result<Argv> on_copy(std::string_view script, Argv call, const Argv& more = {}) const;
  ParamValue param(std::string_view name) const;
  void record(std::string_view step, const Result<Text>& result, nlohmann::json numbers = {});
  Result<std::int64_t> unreplicated_bytes(const std::stop_token& stop) const;
  void take_steps();
  Status search_storage(OwedFiles& files) const;
  Status prepare_service() const;
  Result<Nanos> start_prepared(const ServedFiles& served, const OwedFiles& files) const;
  Status try_upgrade(const TrialRequest& request, const OwedFiles& files);
  bool start_service(const OwedFiles& files);
  Status ask_service(OwedFiles& files) const;

  RunContext& run_;
  const FaultStep& step_;
  const std::string standby_;
  const std::string token_;
  const std::string primary_;
  std::stop_token stop_;
  Deadline deadline_;
  Result<std::vector<ConfinedContainer>> containers_;
  Argv secrets_;
  Result<Argv> volume_;  // describe_volume() in replicas.sh
  Result<Argv> flushed_;
  TimeNs flushed_at_ = 0;
};

}  // namespace ernstfall
