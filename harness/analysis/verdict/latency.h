// latency: how long the service's users waited for an answer, before, during and after the fault.
//
// Only good answers count, each measured from its scheduled time. An outage produces no good
// answers and is measured by the rto instead. Each probe has separate figures, so pages and writes
// are not mixed.
#pragma once

#include "harness/analysis/verdict/check.h"

namespace ernstfall {

// The value that `share` of them do not exceed. Needs at least one; reorders them.
double quantile_ms(std::vector<TimeNs>& latencies, double share);

// The slowest of some good answers.
struct SlowestAnswer {
  TimeNs at = 0;
  double ms = 0;
};

// For one probe in one part of a run.
struct Latency {
  // As measured, and without the time in which this machine itself was provably late.
  struct Value {
    double ms = 0;
    double lower_ms = 0;
  };
  std::uint64_t answers = 0;
  std::optional<Value> p50;  // none: too few answers, and `problem` says so
  std::optional<Value> p99;
  // Half of the answers took at least this. Set even for few answers: they can prove a service
  // slow, but not fast.
  std::optional<double> half_took_ms;
  std::optional<SlowestAnswer> slowest;
  Text problem;
};

struct ProbeLatency {
  std::string probe;
  Latency before;   // the baseline
  Latency during;   // from when the fault was seen to take effect until its undo began
  Latency after;    // from when the service was stable again
  Latency limited;  // from the first fault on, undo included: by expect.latency_max
};

// One entry per service probe, starting with the one preferred for measuring outages.
std::vector<ProbeLatency> measure_latency(const History& history, const Scenario& scenario,
                                          const RunFacts& facts);

// Compares the 99th percentiles to a limit, for the `latency` check and thresholds. `part`:
// &ProbeLatency::limited, or `during` for a threshold. A probe with too few answers makes it
// unknown only if all others have too few as well: probe rates are fitted to the service.
CheckResult judge_latency(const std::vector<ProbeLatency>& probes, Latency ProbeLatency::*part,
                          Nanos limit);

}  // namespace ernstfall
