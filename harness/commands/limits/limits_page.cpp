// limits_page: joins nodes, past searches and Prometheus.
#include "harness/commands/limits/limits_page.h"

#include "harness/analysis/limits/monitoring.h"
#include "harness/analysis/limits/read_nodes.h"
#include "harness/analysis/limits/searches.h"
#include "harness/analysis/twin/twin.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/scenario_check.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/results/status_page.h"
#include "harness/commands/run/suite_run.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/foundation/core/lists.h"
#include "probes/prometheus.h"

namespace ernstfall {
namespace {

// A search whose folder was deleted is taken for today's scenario of that name.
void add_past_searches(std::vector<PastSearch>& past, const std::vector<PastThreshold>& results,
                       const std::vector<Scenario>& scenarios, bool of_twin) {
  for (const PastThreshold& result : results)
    if (result.folder.empty()) {
      if (const Scenario* today = find_by(scenarios, &Scenario::name, result.scenario)) {
        past.push_back({result, *today, of_twin});
        past.back().scenario.household.reset();  // which files it uploaded is not known
      }
    } else if (auto stored = scenario_of_suite(result.folder)) {
      past.push_back({result, std::move(*stored), of_twin});
    } else {
      warn_on(stored);
    }
}

// The newest run that finished its ramps replaces what is there.
void add_past_capacity(std::vector<PastCapacity>& past, const std::vector<RunSummary>& runs,
                       const std::string& scenario, bool of_twin) {
  for (auto run = runs.rbegin(); run != runs.rend(); ++run) {
    if (run->scenario != scenario || run->folder.empty()) continue;
    const auto report = load_report(run->folder, catalogue());
    if (!report || contains(report->capacity, &CapacityResult::verdict, Verdict::unknown)) continue;
    std::erase_if(past, [&](const PastCapacity& one) { return one.scenario == scenario; });
    for (const CapacityResult& ramp : report->capacity)
      past.push_back({ramp, scenario, run->run_id, !report->faults.empty(), of_twin});
    return;
  }
}

}  // namespace

Argv options_for(const Cluster& cluster, const RunRequest& request) {
  Argv options{"--cluster", request.cluster.file};
  if (request.cluster.file.empty()) options = {"--lab", cluster.name};
  if (request.runs != RunRequest().runs) options.insert(options.end(), {"--runs", request.runs});
  if (!request.scenarios.empty()) options.insert(options.end(), {"--scenarios", request.scenarios});
  return options;
}

MonitoringApi monitoring_api(const Cluster& cluster, const World& world,
                             const std::stop_token& stop) {
  const Nanos longest = cluster.scaled(std::chrono::seconds(5));
  const Result<std::shared_ptr<HttpEngine>> http = world.http(RunClock());
  const auto asking = [=](auto ask, const auto& server) {
    return [=](const std::string& path) {
      return http.and_then(
          [&](const auto& engine) { return ask(*engine, server.value(), path, longest, stop); });
    };
  };
  return {asking(ask_prometheus, cluster.prometheus), asking(ask_grafana, cluster.grafana)};
}

Result<LimitsSurvey> survey_limits(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                                   const RunRequest& request, const std::stop_token& stop) {
  ERNSTFALL_TRY(Memory memory, open_memory(request.runs, request.dry_run));
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, *request.world));
  LimitsSurvey survey{limits_from(read_resources(*nodes, stop)), {}};
  std::vector<PastSearch> past;
  // The cluster's own results come last, so that they replace the twin's.
  for (const bool of_twin : {true, false}) {
    const bool is_read = !of_twin && request.past != nullptr;
    ERNSTFALL_TRY(
        const RunTable read,
        is_read ? RunTable()
                : memory.recall(of_twin ? twin_name(cluster, TwinUse::limits) : cluster.name));
    const RunTable& known = is_read ? *request.past : read;
    add_past_searches(past, known.thresholds, scenarios, of_twin);
    // A twin may have run what the cluster itself cannot.
    Argv ramps;
    for (const RunSummary& run : known.runs)
      if (const Scenario* today = find_by(scenarios, &Scenario::name, run.scenario);
          of_twin || (today != nullptr && today->capacity))
        add_once(ramps, run.scenario);
    for (const std::string& scenario : ramps)
      add_past_capacity(survey.report.capacity, known.runs, scenario, of_twin);
  }
  add_searches(survey.report.limits, past);
  survey.missing =
      missing_measurements(survey.report, cluster, past, scenarios, options_for(cluster, request));
  return survey;
}

Result<LimitsReport> refresh_limits(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                                    const RunRequest& request, const std::stop_token& stop) {
  const std::filesystem::path runs = request.runs;
  ERNSTFALL_TRY(LimitsSurvey survey, survey_limits(cluster, scenarios, request, stop));
  LimitsReport report = std::move(survey.report);
  add_monitoring(report, cluster, monitoring_api(cluster, *request.world, stop), stop);
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped");
  put_tightest_first(report.limits);
  report.accepted_risks = cluster.accepted_risks;
  ERNSTFALL_CHECK(write_report(runs, report.file_stem(), report, request.output.language,
                               request.status_page()));
  remember_limits(runs, report);
  // After a gap in the answers, the earlier rules may still be needed.
  const bool is_whole = report.missing.empty() && report.unread.empty();
  for (const auto& [file, text] : {std::pair(report.rules_file(), report.rules),
                                   std::pair(report.rules_test_file(), report.rules_test),
                                   std::pair(report.grafana_rules_file(), report.grafana_rules)}) {
    if (!text.empty()) ERNSTFALL_CHECK(write_file_atomic(runs / file, text));
    if (std::error_code ec; text.empty() && is_whole) std::filesystem::remove(runs / file, ec);
  }
  return report;
}

Result<ExitCode> print_limits(const Cluster& cluster, const RunRequest& request,
                              const std::stop_token& stop) {
  if (cluster.is_in_docker())
    return fail(
        Errc::usage,
        "nodes in Docker share the host's memory and disks, so they have no limits of their own");
  ERNSTFALL_TRY(const std::vector<Scenario> scenarios,
                load_scenarios_for(cluster, request.scenarios));
  ERNSTFALL_TRY(const LimitsReport report, refresh_limits(cluster, scenarios, request, stop));
  request.output.print(report);
  request.output.print_path(std::filesystem::path(request.runs) / (report.file_stem() + ".html"));
  request.refresh_status_page();
  return exit_code_for(report);
}

}  // namespace ernstfall
