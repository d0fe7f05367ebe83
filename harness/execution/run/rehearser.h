// rehearser: what a run asks of harness/execution/rehearsal. That module uses the run's context, so the run
// knows it only through these interfaces.
#pragma once

#include <functional>
#include <memory>
#include <stop_token>

#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

struct PlannedStep;
struct RunContext;

// The work around one fault drbd.rehearse, which itself only makes the copy and removes it.
class CopyExamination {
 public:
  virtual ~CopyExamination() = default;
  // Why no copy may be made; empty if one may.
  virtual Text refusal() const = 0;
  // Called right before the copy is made, which has to hold all that was acknowledged until now.
  virtual void flush_primary() = 0;
  // Called while the copy exists. Returns at once when something happens to the Primary.
  virtual void examine_copy(const std::stop_token& stop) = 0;
};

struct Rehearser {
  // False, with the reason recorded, if a trial cannot succeed. It only reads, before anything else is done.
  std::function<bool(RunContext&, const PlannedStep&)> look_ahead;
  // Reads everything from the nodes that needs no copy.
  std::function<std::unique_ptr<CopyExamination>(RunContext&, const PlannedStep&,
                                                 const std::stop_token&)>
      begin;
  // Records what a power cut of the Primary would lose now, or why that cannot be found out. `before`
  // is the step that follows. An error means that the run must not go on.
  std::function<Status(RunContext&, const PlannedStep& before, const std::stop_token&)>
      cut_power_on_copy;
  // Records what is known about the disks of each rehearsed standby, even if it may read nothing.
  std::function<void(RunContext&)> compare_disks;
};

}  // namespace ernstfall
