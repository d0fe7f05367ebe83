// status: how a cluster stands, from all that is known of it.
//
//   RunTable + LastSeen -> status_of -> render() (reports/render.h) -> RUNS/index.html
#pragma once

#include <functional>

#include "harness/analysis/assess/assessment.h"
#include "harness/analysis/overview/overview.h"
#include "harness/analysis/status/last_seen.h"
#include "harness/analysis/trend/trend.h"

namespace ernstfall {

struct FaultStanding {
  Row run;  // see telling_run(); only its summary is known if its folder is gone
  bool is_outdated = false;
};

struct ClusterStatus {
  TrendReport trend;
  std::optional<Assessment> assessment;  // of the runs on today's inventory
  Risks risks;
  Risks accepted_risks;
  std::vector<FaultStanding> faults;  // the worst first
  LastSeen seen;
  std::optional<PastGate> gate;  // the last
  std::filesystem::path runs_folder;
};

struct StatusSources {
  const RunTable& table;
  std::string now_utc;
  LastSeen seen = {};
  std::filesystem::path runs_folder = {};
  std::string unhealed_run = {};  // its folder
  // The rows of run folders, in their order. None: the summaries have to do.
  std::function<Rows(const std::vector<std::filesystem::path>&)> rows_of = {};
};

// Those that runs, `check` and `limits` have shown, and `more`.
SortedRisks risks_of_cluster(const RunTable& table, const LastSeen& seen,
                             const std::string& now_utc, const Risks& more = {});
// Reads only the runs that the page rests on, however many are known.
ClusterStatus status_of(const StatusSources& sources);

inline std::string own_page_of(const std::string& cluster) {
  return "trend-" + cluster + ".html";
}

// Of the clusters in one folder of runs, or in the runs that `report` was given.
struct StatusOfAll {
  std::vector<ClusterStatus> clusters;
  std::vector<ClusterStatus> staging_copies;  // of these; the page only links to theirs
};
struct RunsReport : StatusOfAll {
  Overview overview;
};
RunsReport report_of_runs(Overview overview);

}  // namespace ernstfall
