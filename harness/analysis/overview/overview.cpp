// overview: groups runs by cluster, scenario and version, and puts the groups in order.
#include "harness/analysis/overview/overview.h"

#include <algorithm>
#include <tuple>

#include "harness/analysis/overview/sums.h"
#include "harness/analysis/table/folders.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/execution/suite/suite_log.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

bool knows_its_test(const Row& run) {
  return !run->settings->test.empty();
}

// One scenario's runs by version, the oldest version first. Runs whose version is not known belong
// to the only one there is, and otherwise to a group of their own, which comes last.
std::vector<Rows> versions_of(const Rows& runs) {
  std::vector<Rows> versions;
  const auto test_of = [](const Rows& same) -> const std::string& {
    return same.front()->settings->test;
  };
  for (const Row& run : where(runs, knows_its_test))
    if (Rows* same = find_by(versions, test_of, run->settings->test))
      same->push_back(run);
    else
      versions.push_back({run});
  if (versions.size() <= 1) return {runs};
  if (Rows unknown = where(runs, std::not_fn(knows_its_test)); !unknown.empty())
    versions.push_back(std::move(unknown));
  return versions;
}

void add_versions_of(const Rows& runs, std::vector<OverviewScenario>& entries) {
  const std::vector<Rows> versions = versions_of(runs);
  const auto is_known = [](const Rows& same) { return std::ranges::any_of(same, knows_its_test); };
  for (std::size_t i = 0; i < versions.size(); ++i) {
    OverviewScenario& entry = entries.emplace_back(sum_up_scenario(versions[i]));
    entry.version = i + 1;
    entry.versions = where(versions, is_known).size();
    entry.version_known = is_known(versions[i]);
    if (i == 0 || !entry.version_known) continue;
    auto& changes = entry.version_differences;
    changes = where(
        environment_differences(environments_of(versions[i - 1]), environments_of(versions[i])),
        &EnvironmentDifference::other_test);
    changes.resize(std::min(changes.size(), kMaxOverviewDifferences));
  }
}

std::size_t catalogue_rank(const OverviewScenario& row, const Catalogue& catalogue) {
  if (row.faults.empty()) return catalogue.faults.size() + 1;
  for (std::size_t i = 0; i < catalogue.faults.size(); ++i)
    if (catalogue.faults[i].name == row.faults.front().fault) return i;
  return catalogue.faults.size();
}

void put_in_order(std::vector<OverviewScenario>& rows, const Catalogue& catalogue) {
  const auto rank = [&catalogue](const OverviewScenario& row) {
    return std::make_pair(-static_cast<int>(row.outcome), catalogue_rank(row, catalogue));
  };
  std::ranges::stable_sort(rows, [&rank](const OverviewScenario& a, const OverviewScenario& b) {
    const auto first = rank(a);
    const auto second = rank(b);
    return std::tie(first, a.scenario, a.cluster, a.version) <
           std::tie(second, b.scenario, b.cluster, b.version);
  });
}

OverviewSuite suite_at(const fs::path& folder) {
  OverviewSuite suite{folder.string(), {}};
  for (const char* page : {"suite.html", "threshold.html"})
    if (std::error_code ec; fs::exists(folder / page, ec)) suite.page = folder / page;
  return suite;
}

}  // namespace

Overview overview_of(const Rows& runs, const Catalogue& catalogue) {
  Overview overview;
  overview.runs = runs.size();
  Rows by_start = runs;
  std::ranges::sort(by_start, {}, [](const Row& run) {
    return std::tie(run->started_utc, run->run_id, run->folder);
  });
  for (const Row& run : by_start) {
    if (overview.from_utc.empty()) overview.from_utc = run->started_utc;
    overview.to_utc = run->started_utc;
  }
  const auto is_unnamed = [](const Row& run) { return run->scenario.empty(); };
  for (const auto& [cluster, of_cluster] :
       group_by(where(by_start, std::not_fn(is_unnamed)), &RunRow::cluster)) {
    overview.clusters.push_back(sum_up_cluster(of_cluster));
    overview.counted += overview.clusters.back().counted;
    for (const auto& [scenario, same] : group_by(of_cluster, &RunRow::scenario))
      add_versions_of(same, overview.scenarios);
  }
  put_in_order(overview.scenarios, catalogue);
  Rows in_order;
  for (const OverviewScenario& entry : overview.scenarios)
    in_order.insert(in_order.end(), entry.runs.begin(), entry.runs.end());
  if (!overview.scenarios.empty()) overview.outcome = overview.scenarios.front().outcome;
  for (const Row& run : where(runs, is_unnamed)) {
    in_order.push_back(run);
    // Such a run may have left anything on a node.
    overview.outcome = std::max(overview.outcome, RunVerdict::inconclusive);
  }
  overview.left_out = left_out(in_order);
  return overview;
}

Result<Overview> read_overview(const std::vector<fs::path>& paths, const Catalogue& catalogue) {
  std::vector<fs::path> runs;
  std::vector<OverviewSuite> suites;
  for (const fs::path& path : paths) {
    std::error_code ec;
    const fs::path top = fs::canonical(path, ec);
    if (ec) return fail_at(Errc::usage, path.string(), "no such folder");
    const std::size_t before = runs.size();
    for (const fs::path& folder : is_run_folder(top) ? std::vector{top} : folders_in(top)) {
      if (is_run_folder(folder)) runs.push_back(folder);
      if (is_suite_folder(folder)) suites.push_back(suite_at(folder));
    }
    if (runs.size() == before)
      return fail_at(Errc::usage, path.string(), "neither a run folder nor a folder with some");
  }
  ERNSTFALL_CHECK(check_folders(runs, kMaxRunsOfOverview));
  for (const fs::path& path : paths) keep_rows_in(path);
  Overview overview = overview_of(rows_of_folders(runs, catalogue), catalogue);
  overview.suites = std::move(suites);
  return overview;
}

}  // namespace ernstfall
