// overview: many runs on one page, for the morning after: their results by scenario,
// the worst first, and which of them do not count.
//
//   read_overview -> render() (reports/render.h)
//
// An entry is one scenario in one version on one cluster: runs of two tests, or of two clusters, are
// never counted together. What was not measured is not known, and never 0.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/table/measures.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

// A suite's folder among the runs.
struct OverviewSuite {
  std::string folder;
  std::string page;  // its report; empty: there is none
};

// One fault of the scenario, with all its target nodes.
struct OverviewFault {
  std::string fault;
  std::vector<std::string> nodes;
};

struct OverviewCheck {
  std::string name;
  std::size_t passed = 0;
  std::size_t failed = 0;
  std::size_t unknown = 0;
  std::vector<RunFinding> findings;  // fail first, then the newest; at most kMaxFindings
};
constexpr std::size_t kMaxFindings = 6;  // of one check
constexpr std::size_t kMaxOverviewDifferences = 20;

// Every run is counted exactly once.
struct OutcomeCounts {
  std::size_t passed = 0;
  std::size_t violated = 0;
  std::size_t inconclusive = 0;
  std::size_t dirty = 0;
  std::size_t unreadable = 0;

  void add(RunVerdict verdict);
  void add(const RunSummary& run);
};

// What the runs of a scenario, or of a cluster, have in common.
struct RunGroup {
  std::string cluster;  // empty: not known
  Rows runs;            // the oldest first; never empty
  std::size_t counted = 0;
  ClusterClass at_most = ClusterClass::unknown;    // the best that they allow; unknown: no evidence
  std::vector<EnvironmentDifference> differences;  // between them; `base` has the values
  std::size_t differences_more = 0;
};

struct OverviewScenario : RunGroup {
  std::string scenario;
  std::size_t version = 1;  // which of the runs' `versions`, oldest first
  std::size_t versions = 1;
  bool version_known = true;                               // false: its scenario cannot be read
  std::vector<EnvironmentDifference> version_differences;  // to the version before
  std::vector<OverviewFault> faults;                       // empty: not known

  // dirty > violated > inconclusive > pass, over all runs. A run that does not count, and ended
  // after its fault had begun, leaves it inconclusive.
  RunVerdict outcome = RunVerdict::inconclusive;
  OutcomeCounts counts;
  std::vector<OverviewCheck> checks;  // that failed or were unknown in some run

  // Over the runs that count.
  std::vector<SummedMeasure> measures;
  SampleSummary longest_outage;  // the measure `outage` is the fault's own
  std::size_t loss_known = 0;    // runs
  bool has_loss_on_copy = false;
  std::uint64_t acknowledged = 0;
  std::uint64_t lost = 0;
  std::uint64_t not_read_back = 0;
  // The phase that was the largest in most of the runs, and the setting that governs it.
  Text largest;
  Text governed_by;
  std::size_t largest_in = 0;  // runs, of those that know one:
  std::size_t largest_known = 0;
  std::size_t class_known = 0;  // runs that say

  const RunRow& newest() const;  // that can be read, if any
};

// One version of a program, and the nodes that have it; none: it is not about nodes.
struct OverviewVersion {
  std::string program;
  std::string value;
  std::vector<std::string> nodes;
};

struct OverviewCluster : RunGroup {
  std::vector<OverviewVersion> versions;  // every one that some run names
};

struct Overview {
  std::string from_utc;  // start of the first and of the last run
  std::string to_utc;
  RunVerdict outcome = RunVerdict::inconclusive;  // the worst of all rows and runs
  std::size_t runs = 0;
  std::size_t counted = 0;
  std::vector<OverviewCluster> clusters;    // by name
  std::vector<OverviewScenario> scenarios;  // worst outcome first, then in catalogue order
  std::vector<RunFinding> left_out;         // in that order; those without a scenario last
  std::vector<OverviewSuite> suites;
};

// Pure. `catalogue` gives the order of the faults.
Overview overview_of(const Rows& runs, const Catalogue& catalogue);
// Each path is a run folder, or a folder of them (one level). What looks like a run folder and is
// broken is among the runs. Errc::usage: a path that is neither, the same run twice, too many runs.
constexpr std::size_t kMaxRunsOfOverview = 50'000;
Result<Overview> read_overview(const std::vector<std::filesystem::path>& paths,
                               const Catalogue& catalogue);

}  // namespace ernstfall
