// trend: what a cluster's runs and nights say together: how each scenario stands and since when,
// whether recovery times shifted and what else changed at that time, and which nights did not
// run.
//
//   Memory::recall -> trend_of -> render() (docs/reference/json.md)
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/table/run_table.h"
#include "harness/foundation/lang/language.h"

namespace ernstfall {

struct DatedChange {
  std::string started_utc;  // of the first run with it
  SettingChange change;
};

// The values that are tracked: how long users were cut off, and how long they typically waited
// for a good answer during the fault.
enum class TrendOf { outage, latency };

// A lasting change in either direction.
struct TrendShift {
  TrendOf of = TrendOf::outage;
  bool longer = false;
  std::string since_utc;    // first run after the change
  std::string noticed_utc;  // the run that confirmed it
  OutageValue before;       // from the median run
  OutageValue after;
  std::vector<DatedChange> changes;  // within kChangesBeside runs of it
};
inline constexpr std::size_t kChangesBeside = 2;

struct TrendScenario {
  std::string scenario;
  // Runs of the scenario's newest version, oldest first. Never empty.
  std::vector<RunSummary> runs;
  std::size_t other_versions = 0;   // runs of a different test
  std::optional<RunSummary> proof;  // the newest that counts
  std::string since_utc;            // same outcome since then
  std::optional<double> proof_age_days;
  std::vector<SettingChange> after_proof;  // version changes since then
  std::size_t measured = 0;                // outages that the chart has, one a day
  std::vector<TrendShift> shifts;          // of outages, the newest first
  std::vector<TrendShift> latency_shifts;  // by more than `compare` tolerates, the newest first
  // The night whose extra runs showed a slowdown; set until the chart detects it too.
  std::string slower_since_utc;

  // Unless the owner accepted it.
  bool breaks_expectation() const {
    return proof && proof->verdict == RunVerdict::violated && !is_accepted(proof->accepted);
  }
  bool is_slower() const {
    return !slower_since_utc.empty() || (!shifts.empty() && shifts.front().longer) ||
           (!latency_shifts.empty() && latency_shifts.front().longer);
  }
};

// Missed nights, judging by the usual interval.
struct TrendGap {
  std::string after_utc;  // the night before
  std::size_t nights = 0;
};

// A run in which another node took over, and the latest prediction before it, if there is one.
struct TrendFailover {
  RunSummary run;
  std::optional<double> predicted_ms;
  std::string predicted_utc;
};

struct TrendMonth {
  std::string month;  // "2026-11", in UTC
  std::size_t rehearsals = 0;
  std::size_t other_runs = 0;
  std::size_t unmeasured = 0;  // runs whose outage has no upper bound; their lower one is added
  double outage_ms = 0;        // upper bounds of the observed outages
};

struct TrendReport {
  std::string cluster;
  std::string now_utc;
  std::vector<TrendScenario> scenarios;   // the worst first
  std::vector<NightReport> nights;        // the newest first
  std::vector<TrendGap> gaps;             // the newest first
  std::vector<PastThreshold> thresholds;  // the newest search of each scenario
  std::vector<RunSummary> rehearsals;     // the newest first
  std::vector<TrendFailover> failovers;   // the newest first
  std::vector<TrendMonth> months;         // the newest first
};

// Pure.
TrendReport trend_of(const RunTable& past, const std::string& now_utc);
std::vector<TrendFailover> failovers_of(const std::vector<RunSummary>& runs);
std::vector<TrendMonth> months_of(const std::vector<RunSummary>& runs);
// The least favourable bound in ms, infinity when it never recovered; none: not measured.
std::optional<double> worst_outage(const RunSummary& run);
// Those that have a value, the first of each day: ten runs on one evening share that evening.
std::vector<const RunSummary*> measured_runs(const std::vector<RunSummary>& runs,
                                             TrendOf of = TrendOf::outage);
// Only the runs of the scenario's newest version.
std::vector<RunSummary> runs_of_newest_test(const std::vector<RunSummary>& runs,
                                            const std::string& scenario);
// The shifts of one scenario.
std::vector<TrendShift> shifts_of(const std::vector<RunSummary>& runs,
                                  TrendOf of = TrendOf::outage);
// Marks the night's runs that confirmed longer outages. `runs`: all of the cluster's runs,
// including this night's.
void note_longer_outages(NightReport& night, const std::vector<RunSummary>& runs);
// It tested less than planned, or never ended; the night says why.
bool fell_short(const NightReport& night);

}  // namespace ernstfall
