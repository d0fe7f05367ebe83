// one_run: run, read back, report.
#include "harness/workflows/one_run.h"

#include <algorithm>

#include "harness/core/files.h"
#include "harness/launch/catalogue.h"
#include "harness/launch/console_progress.h"
#include "harness/workflows/check_until_fit.h"
#include "harness/workflows/night_tell.h"
#include "reports/analysis/cost/price_list.h"

namespace ernstfall {
namespace {

// Something was left on a node, or the copies are not whole: a run says that it is so, and `check` why.
bool is_worse_than_before(const RunReport& report) {
  if (!report.pending.empty()) return false;
  return report.verdict == RunVerdict::dirty ||
         std::ranges::any_of(report.checks, [](const CheckResult& check) {
           return check.name == kConverged.name && check.verdict == Verdict::fail;
         });
}

}  // namespace

RunOptions RunRequest::options(const Cluster& on, const Scenario& scenario) const {
  RunOptions made = run_options(runs, dead_man, seed);
  made.world = world;
  made.dry_run = dry_run;
  made.rehearser = make_rehearser(rehearsal);
  made.outage_left = outage_left;
  made.earlier = PriceList(runs, on).earlier(scenario.name);
  made.on_emergency = [&on, language = output.language](const Text& why, const auto& folder) {
    tell_emergency(on, folder, why, language);
  };
  return made;
}

Result<Cluster> vetted(Result<Cluster> cluster, const RunRequest& request) {
  if (!cluster) return cluster;
  ERNSTFALL_CHECK(check_cluster(*cluster));
  ERNSTFALL_CHECK(confirm_destruction(*cluster, request.consent));
  return cluster;
}

Result<std::string> plan_once(const Cluster& cluster, const Scenario& scenario,
                              const RunRequest& request, const std::stop_token& stop) {
  RunOptions options = request.options(cluster, scenario);
  options.dry_run = true;
  const auto progress = make_console_progress();
  ERNSTFALL_TRY(const RunOutcome outcome,
                run_scenario(cluster, scenario, options, *progress, stop));
  return outcome.plan_text;
}

Result<MadeRun> run_once(const Cluster& cluster, const Scenario& scenario,
                         const RunRequest& request, const std::stop_token& stop) {
  const auto progress = make_console_progress();
  ERNSTFALL_TRY(
      const RunOutcome outcome,
      run_scenario(cluster, scenario, request.options(cluster, scenario), *progress, stop));
  progress->phase("report", outcome.folder.string());
  ERNSTFALL_TRY(LoadedRun loaded, load_run(outcome.folder, catalogue()));
  ERNSTFALL_CHECK(
      write_reports(outcome.folder, loaded.report, loaded.history, request.output.language));
  MadeRun made{outcome.folder, std::move(loaded)};
  if (!is_worse_than_before(made.loaded.report) || stop.stop_requested()) return made;
  progress->phase("check", "what is wrong with the cluster now");
  if (auto found = check_until_fit(cluster, {}, {}, stop, *request.world)) {
    ERNSTFALL_CHECK(write_file_atomic(made.folder / "check.html",
                                      render(*found, {Format::html, request.output.language})));
    made.found = std::move(*found);
  } else {
    progress->warn("check: " + to_string(found.error()));
  }
  return made;
}

}  // namespace ernstfall
