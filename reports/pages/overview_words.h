// overview_words: cells and sentences of an overview, for its page and the console.
#pragma once

#include <vector>

#include "harness/analysis/overview/overview.h"
#include "reports/document.h"

namespace ernstfall {

// "2026-11-23 03:12 UTC to 2026-11-24 05:00 UTC"; empty: no start is known
Text span_text(const Overview& overview);
// Scenarios by outcome, and runs that count.
Text headline_text(const Overview& overview);
// Where a node may still be broken; empty: nothing is dirty.
Text dirty_alarm(const Overview& overview);
// Reasons why rows are hard to compare; empty if all runs had the same environment.
std::vector<Text> mixed_runs(const Overview& overview);
Text cluster_name_text(const std::string& name);
// "drbd 9.2.10 (mirror, prod)", one of each
std::vector<Text> version_texts(const OverviewCluster& cluster);

// The parts of a row.
Text version_text(const OverviewScenario& row);  // "version 1 of 2"; empty: there is one
// With its version, and its cluster where there are several.
Text row_name(const Overview& overview, const OverviewScenario& row);
// Its title, and whether it was attended.
std::vector<Text> row_notes(const OverviewScenario& row);
Cell faults_cell(const OverviewScenario& row);
Cell outcome_cell(const OverviewScenario& row);
Text counted_text(const OverviewScenario& row);
Cell outage_cell(const OverviewScenario& row);
Cell latency_cell(const OverviewScenario& row);
Cell lost_cell(const OverviewScenario& row);
Cell redundancy_cell(const OverviewScenario& row);
Cell largest_cell(const OverviewScenario& row);
Cell class_cell(const OverviewScenario& row);
std::vector<SummedMeasure> phases_of(const OverviewScenario& row);
Text phase_name(const MeasureId& phase);  // with the arrow of the page
Text one_line(const Cell& cell);          // "A (B; C)"

// The parts of a run.
Text started_text(const RunSummary& run);
Text lost_text(const RunRow& run);
Text class_name_text(const RunSummary& run);

// A time between two bounds. An outage of zero reads "not at all", while
// a phase of zero reads "0.0 ms".
Text bounds_text(const std::optional<Bounds>& bounds);
Text phase_time_text(const std::optional<Bounds>& bounds);
Text counts_text(const OverviewCheck& check);

}  // namespace ernstfall
