// outage_course: places an outage among the events of its run: what it followed, what ended it,
// and whether the service was down or only slow.
//
// An event comes before an outage if it began before `began_by`, because a request that is still on
// its way can be hurt by it.
#pragma once

#include <optional>
#include <vector>

#include "harness/analysis/verdict/outage_figures.h"
#include "harness/analysis/verdict/probe_outages.h"
#include "harness/analysis/verdict/run_facts.h"
#include "harness/analysis/verdict/run_parts.h"

namespace ernstfall {

// Whether an outage began only after everything had recovered. Switching back is the owner's
// planned work, and comparing the nodes and reading every file back is ours.
bool after_recovery(const Outage& outage, const RunFacts& facts);

class OutageCourses {
 public:
  OutageCourses(const History& history, const Scenario& scenario, const RunFacts& facts)
      : history_(history), scenario_(scenario), facts_(facts) {}

  // Sets the figures from `followed` to `ended_by_test_ms`. Takes a run's outages in order of time.
  void take_next(OutageFigures& figures, const Outage& outage);

 private:
  void take_origin(OutageFigures& figures, const Outage& outage);
  void take_end(OutageFigures& figures, const Outage& outage) const;
  const RunPart* resync_at_start_of(const Outage& outage);

  const History& history_;
  const Scenario& scenario_;
  const RunFacts& facts_;
  std::optional<std::vector<RunPart>> resyncs_;  // read when they are first needed
  const FaultFacts* had_outage_ = nullptr;       // the fault that the previous outage followed
};

// Sets `kind`, `affected`, `sent` and `failed` for an outage that `own` saw.
// Needs to know what ended it.
void take_kind(OutageFigures& figures, const Outage& outage, const ProbeCourse& own,
               const std::vector<ProbeCourse>& all);

}  // namespace ernstfall
