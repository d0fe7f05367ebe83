// limits_page: joins nodes, past searches and Prometheus.
#include "harness/workflows/limits_page.h"

#include "harness/core/lists.h"
#include "harness/launch/scenario_check.h"
#include "harness/launch/signals.h"
#include "harness/limits/monitoring.h"
#include "harness/limits/read_nodes.h"
#include "harness/limits/searches.h"
#include "harness/workflows/remembered.h"
#include "harness/workflows/suite_run.h"

namespace ernstfall {
namespace {

// A search whose folder was deleted is taken for today's scenario of that name.
std::vector<PastSearch> past_searches(const std::vector<PastThreshold>& results,
                                      const std::vector<Scenario>& scenarios) {
  std::vector<PastSearch> past;
  for (const PastThreshold& result : results)
    if (result.folder.empty()) {
      if (const Scenario* today = find_by(scenarios, &Scenario::name, result.scenario))
        past.push_back({result, *today});
    } else if (auto stored = scenario_of_suite(result.folder)) {
      past.push_back({result, std::move(*stored)});
    } else {
      warn_on(stored);
    }
  return past;
}

Argv options_for(const Cluster& cluster, const RunRequest& request) {
  Argv options{"--cluster", request.cluster.file};
  if (request.cluster.file.empty()) options = {"--lab", cluster.name};
  if (request.runs != RunRequest().runs) options.insert(options.end(), {"--runs", request.runs});
  return options;
}

}  // namespace

Result<LimitsReport> refresh_limits(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                                    const RunRequest& request, const std::stop_token& stop) {
  const std::filesystem::path runs = request.runs;
  ERNSTFALL_TRY(const Remembered known, recall(runs, cluster.name));
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, *request.world));
  LimitsReport report = read_limits(*nodes, stop);
  add_searches(report.limits, past_searches(known.thresholds, scenarios), scenarios,
               options_for(cluster, request));
  add_monitoring(report, cluster, *request.world, stop);
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped");
  put_tightest_first(report.limits);
  ERNSTFALL_CHECK(write_report(runs, report.file_stem(), report, request.output.language));
  if (report.rules.empty()) return report;
  ERNSTFALL_CHECK(write_file_atomic(runs / report.rules_file(), report.rules));
  ERNSTFALL_CHECK(write_file_atomic(runs / report.rules_test_file(), report.rules_test));
  return report;
}

Result<ExitCode> show_limits(const RunRequest& request) {
  ERNSTFALL_TRY(const Cluster cluster, open_cluster(request.cluster));
  ERNSTFALL_TRY(const std::vector<Scenario> scenarios,
                load_scenarios_for(cluster, request.scenarios));
  ERNSTFALL_TRY(const LimitsReport report,
                refresh_limits(cluster, scenarios, request, stop_on_signals()));
  request.output.print(report);
  request.output.print_path(std::filesystem::path(request.runs) / (report.file_stem() + ".html"));
  return exit_code_for(report);
}

}  // namespace ernstfall
