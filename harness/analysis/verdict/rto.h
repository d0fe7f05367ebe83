// rto: every outage of a run, across the service probes. docs/explanation/measurement.md has the
// definitions.
#pragma once

#include <optional>
#include <vector>

#include "harness/analysis/verdict/outage_figures.h"
#include "harness/analysis/verdict/probe_outages.h"
#include "harness/analysis/verdict/run_facts.h"

namespace ernstfall {

// One outage with its evidence, or the proof that there was none.
struct RtoMeasurement : OutageFigures {
  const Source* probe = nullptr;  // the deciding one; nullptr: no service probe has data
  std::optional<Outage> outage;
  TimeNs observed_until = 0;  // end of the deciding probe's last evidence
};

struct RunOutages {
  std::vector<RtoMeasurement> all;  // in order of time
  RtoMeasurement none;              // what the three below return if no outage is theirs
  double unseen_ms = 0;             // the longest outage that could hide in a gap beside these

  // The longest of those that followed a fault.
  const RtoMeasurement& own() const;
  // The longest of those that are judged.
  const RtoMeasurement& longest() const;
  // The longest of those that followed a failback.
  const RtoMeasurement& of_failback() const;
};

RunOutages measure_outages(const History& history, const Scenario& scenario, const RunFacts& facts);

// What the runbook's failbacks cost users. None: no failback was taken.
std::optional<OutageValue> failback_outage(const RunOutages& outages, const History& history,
                                           const RunFacts& facts);

}  // namespace ernstfall
