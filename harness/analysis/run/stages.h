// stages: what assemble() does once the checks have run, in this order. Each stage has its own file.
#pragma once

#include "harness/analysis/run/run_report.h"

namespace ernstfall {

// How long monitoring took to report the fault.
std::optional<AlarmResult> first_alarm(const RunFacts& facts);

// The outages, each with its phases and cause, and the run's timeline.
void take_recovery(RunReport& report, const CheckContext& run, const Environment& settings);
// Whether the service answered at its node while users, who come through the ingress, could not reach
// it. None if that was less than half of the outage, or no probe bypassed the ingress.
std::optional<PastIngress> past_ingress(const History& history, const OutageFigures& rto);

// In order of time. A lane holds at most kMaxMarksPerLane; one that flaps is cut, with a mark that
// says so.
constexpr std::size_t kMaxMarksPerLane = 60;
std::vector<TimelineMark> marks_of(const CheckContext& run);

// The class and its reasons, by the published rubric (docs/explanation/rubric.md).
void classify(RunReport& report, const RunFacts& facts);
// After the advice, which such an outage still gets: only a failure's outage makes it backup-like.
void unclassify_strain(RunReport& report);
// Why the run came out as it did, what to do next, and what it did not measure.
void explain(RunReport& report, const CheckContext& run, const Environment& settings);
// How the fault's own outage ended, and where its time went. For a run whose faults were all
// confirmed, and that is neither a soak nor a series.
Text outage_story(const RunReport& report, const RunFacts& facts, const Cluster& cluster);

// Nothing failed in a rehearsal, so it has no recovery and shows no class. The report of any other
// run keeps both.
void take_rehearsals(RunReport& report, const CheckContext& run, const AssembleInput& input);
// Sets `predicted_outage_ms` and `predicted_by`, from the slowest hop of the user's path.
void predict_failover(RehearsalResult& rehearsal, const AssembleInput& input);

// A node was lost beside the faults, or these missed their times. Empty: neither happened.
Text why_spoiled(const CheckContext& run);

}  // namespace ernstfall
