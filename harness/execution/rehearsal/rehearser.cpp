// rehearser: passes a run's calls on to the rehearsal and the comparison of the disks.
#include "harness/execution/rehearsal/rehearser.h"

#include "harness/execution/rehearsal/rehearsal.h"

namespace ernstfall {
namespace {

class StandbyRehearser final : public Rehearser {
 public:
  explicit StandbyRehearser(RehearsalOptions options) : options_(std::move(options)) {}

  bool look_ahead(RunContext& run, const PlannedStep& planned) const override {
    return !options_.trial || Rehearsal(run, planned, options_.trial, run.stop).look_ahead();
  }
  std::unique_ptr<CopyExamination> begin(RunContext& run, const PlannedStep& planned,
                                         const std::stop_token& stop) const override {
    auto rehearsal = std::make_unique<Rehearsal>(run, planned, options_.trial, stop);
    rehearsal->examine_replicas();
    return rehearsal;
  }
  Status cut_power_on_copy(RunContext& run, const PlannedStep& before,
                           const std::stop_token& stop) const override {
    return cut_power_on_standby(run, before, stop);
  }
  void compare_disks(RunContext& run) const override {
    compare_standby_disks(run, options_.compare_all);
  }

 private:
  RehearsalOptions options_;
};

}  // namespace

std::shared_ptr<const Rehearser> make_rehearser(RehearsalOptions options) {
  return std::make_shared<StandbyRehearser>(std::move(options));
}

}  // namespace ernstfall
