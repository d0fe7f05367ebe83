// rehearsal: what a run does around the fault drbd.rehearse, which only makes the copy and removes
// it. Each step is recorded; harness/analysis/verdict/rehearsal.h judges them.
#pragma once

#include "harness/execution/rehearsal/companions.h"
#include "harness/execution/rehearsal/owed_files.h"
#include "harness/execution/rehearsal/pod.h"
#include "harness/execution/rehearsal/trial/trial.h"
#include "harness/execution/run/context.h"
#include "harness/foundation/history/cut_tally.h"

namespace ernstfall {

void record_rehearsal_step(RunContext& run, const std::string& standby, std::string_view step,
                           const Result<Text>& result, nlohmann::json numbers);

// In compare_phase.cpp.
void compare_standby_disks(RunContext& run, bool every_block);

// These three are in cut_series.cpp. With which the Primary has mounted the volume:
Result<Argv> volume_options(const RunContext& run);
// Of earlier runs on the cluster as it is now.
CutTally earlier_cuts(const RunContext& run);
// See Rehearser::cut_power_on_copy().
Status cut_power_on_standby(RunContext& run, const PlannedStep& before,
                            const std::stop_token& stop);

// One power cut on a copy. The evidence has no secrets, and is empty unless it was collected.
struct CutCopy {
  nlohmann::json
      fields;  // of kinds::kCutOnCopy; "no_start" is yet to be held against a flushed copy
  TimeNs cut_at = 0;
  std::string log;
  std::string damaged_files;
};

class Rehearsal final : public CopyExamination {
 public:
  Rehearsal(RunContext& run, const PlannedStep& planned, std::optional<TrialRequest> trial,
            std::stop_token stop);
  bool look_ahead();  // see Rehearser
  void examine_replicas();
  Text refusal() const override;
  void flush_primary() override;
  void examine_copy(const std::stop_token& stop) override;
  // In place of all that, in cut_phase.cpp. The first says no where a copy would tell nothing, and
  // the others need a copy that is prepared.
  Status can_cut_power();
  // What was acknowledged by `read_until` has been read on an earlier copy.
  Result<CutCopy> cut_power(TimeNs read_until, CutTally so_far, const std::stop_token& stop);
  // Returns the first error in `failed_log` that this start has not logged too, if there is one.
  Result<std::string> start_after_flush(const std::string& failed_log, const std::stop_token& stop);

 private:
  Result<Argv> describe_volume() const;
  Result<Argv> mount_copy() const;
  Result<TimeNs> take_copy_amid_uploads() const;
  Result<nlohmann::json> examine_cut(const std::vector<OwedFiles::File>& files) const;
  Result<nlohmann::json> ask_after_cut(const std::vector<OwedFiles::File>& files) const;
  std::string evidence(const std::string& function) const;
  Result<bool> keeps_upload(const ServedFiles& served) const;
  Result<nlohmann::json> read_back(const ServedFiles& served, std::vector<OwedFiles::File> files,
                                   Nanos wait_max) const;
  Result<ServedFiles> served_files() const;
  NodeCall on(const std::string& node) const;
  Result<Argv> on_copy(std::string_view script, const Argv& call) const;
  ParamValue param(std::string_view name) const;
  void record(std::string_view step, const Result<Text>& result, nlohmann::json numbers = {});
  Result<std::int64_t> unreplicated_bytes(const std::stop_token& stop) const;
  void take_steps();
  void try_way();  // in way_phase.cpp
  Status search_storage(OwedFiles& files) const;
  Result<std::vector<ConfinedContainer>> read_containers();
  Result<Nanos> start_others() const;
  Result<Text> with_image_compared(Result<Text> started) const;
  Text why_no_service() const;
  Result<Nanos> prepare_service() const;
  Argv start_arguments(const ServedFiles& served, const OwedFiles::File& file) const;
  Result<Argv> start_prepared(const ServedFiles& served, const OwedFiles::File& file) const;
  trial::Site trial_site(const TrialRequest& request, NodeCall copy);
  Status try_upgrade(const TrialRequest& request, const OwedFiles& files);
  bool start_service(const OwedFiles& files);
  Status ask_service(OwedFiles& files) const;

  RunContext& run_;
  const FaultStep& step_;
  const std::optional<TrialRequest> trial_;
  const std::string standby_;
  const std::string token_;
  const std::string primary_;
  const bool may_copy_;
  std::stop_token stop_;
  Deadline deadline_;
  Result<std::vector<ConfinedContainer>> containers_;
  Cluster cluster_ = run_.cluster;  // with the container that answers users first
  std::vector<Companion> companions_;
  std::vector<ConfinedContainer> all_containers_;  // theirs too
  Argv secrets_;
  Result<Argv> volume_;  // describe_volume() in replicas.sh
  Result<Argv> flushed_;
  TimeNs flushed_at_ = 0;
  Nanos read_patience_{kProcessingMaxNs};  // with a file that is still being processed
};

}  // namespace ernstfall
