// protection: keeps a fault from costing real users what the service has acknowledged.
//
//   flush -> time a flush -> hold the answers back -> flush until quiet -> prove the standby has it
//
// The hold is journalled and armed like a fault, before the fault, and ends after its undo. What the
// fault would have lost without all this is measured on a copy; see Rehearser::cut_power_on_copy().
#pragma once

#include <optional>
#include <vector>

#include "harness/execution/run/context.h"
#include "harness/execution/run/protection/exposure.h"

namespace ernstfall {

bool protects_users(const Cluster& cluster);

// For preflight. Errc::refused if users would be exposed, and cannot be protected.
Status check_protection(const NodeSet& nodes, PlannedStep& planned, const PreflightResult& plan,
                        const std::stop_token& stop);

// Before the first fault: the copy, and the bulk of the flush, which a fault could slow down. False:
// the run must not go on, and has said why.
bool get_ready_for_protection(RunContext& run, const std::stop_token& stop);

// Around one step. Every function does nothing unless real users are exposed.
class Protection {
 public:
  Protection(RunContext& run, const PlannedStep& planned) : run_(run), planned_(planned) {}

  // Before the fault is prepared. Users notice nothing of it.
  Status prepare(const std::stop_token& stop);
  // Right before the fault, which must not begin after an error.
  Status begin(const std::stop_token& stop);
  // Since when users are held back, if they are.
  std::optional<TimeNs> began_at() const { return began_at_; }
  // While the fault is still in effect.
  void note_outcome(bool was_confirmed);
  // After the fault's undo; `patience` is to be scaled. False: a hold is not proven undone.
  bool end(Nanos patience);

 private:
  struct Hold {
    Exposure exposure;
    int id = 0;
    FaultPlan plan = {};
    InjectOutcome outcome = {};
    bool awaits_reset = false;
  };
  std::vector<Exposure> exposed_now(const std::stop_token& stop) const;
  Status prepare_hold(const Exposure& exposure, const std::stop_token& stop);
  Status secure(Hold& hold, Deadline by, const std::stop_token& stop);
  Nanos longest_hold() const;
  bool has_discarded(const Hold& hold) const;

  RunContext& run_;
  const PlannedStep& planned_;
  std::vector<Hold> holds_;
  std::vector<Exposure> unprotected_;  // by the owner's choice
  std::optional<TimeNs> began_at_;
  SteadyTime secured_at_ = {};
};

}  // namespace ernstfall
