// one_run: run, read back, report.
#include "harness/commands/run/one_run.h"

#include <algorithm>

#include "harness/analysis/table/impact_estimate.h"
#include "harness/commands/check/check_until_fit.h"
#include "harness/commands/check/first_aid.h"
#include "harness/commands/check/restart_guard.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/console_progress.h"
#include "harness/commands/night/night_tell.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/results/status_page.h"
#include "harness/execution/run/guards/expected_targets.h"
#include "harness/execution/run/run_folder.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/config/yaml_decoder.h"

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
  made.is_unattended = is_unattended;
  made.cuts_power_on_copy = cuts_power_on_copy;
  made.rehearser = make_rehearser(rehearsal);
  made.outage_left = outage_left;
  const std::vector<RunSummary> before =
      past != nullptr ? past->runs : past_runs(runs, on.name, dry_run);
  made.earlier = with_survival(earlier_runs(before, scenario), before, scenario.name, runs);
  made.earlier.cuts = recent_cuts(before, wall_now());
  made.language = output.language;
  made.on_emergency = [&on, language = output.language, outside = world](const OwnerNews& news,
                                                                         const auto& folder) {
    return Messenger(on, language, *outside).tell_emergency(folder, news);
  };
  made.advise = ask_for_first_aid;
  made.last_guard = [named = consent.primary, is_unattended = is_unattended](
                        const NodeSet& nodes, const Scenario& fitted, const PreflightResult& plan,
                        const std::stop_token& stop) -> Status {
    ERNSTFALL_CHECK(check_expected_targets(fitted, nodes.cluster(), named));
    return check_restarts(nodes, fitted, plan, is_unattended, stop);
  };
  return made;
}

Result<Cluster> with_roles_now(const Cluster& cluster, const RunRequest& request) {
  const std::string& named = request.consent.primary;
  if (!named.empty() && !cluster.runs_drbd(named))
    return fail(Errc::usage, "--primary {}: expected a node of `drbd.nodes`{}", named,
                yaml::suggestion(named, cluster.drbd.value_or(DrbdConfig()).nodes));
  // A run that has moved the service itself still owes the way back.
  if (!cluster.drbd || !find_unhealed_run(request.runs, cluster.name).empty()) return cluster;
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, *request.world));
  const std::string primary = ask_primary(*nodes, {});
  if (!named.empty() && !primary.empty() && named != primary)
    return fail(Errc::unreachable, "--primary {}, but the DRBD Primary is {}", named, primary);
  return with_primary(cluster, primary);
}

Result<Cluster> open_as_it_stands(const RunRequest& request) {
  ERNSTFALL_TRY(Cluster cluster, vetted(open_cluster(request.cluster), request));
  // Without consent the command is about to end, and needs no node.
  if (!request.dry_run && !check_consent(cluster, request.consent)) return cluster;
  return with_roles_now(cluster, request);
}

Result<Cluster> vetted(Result<Cluster> cluster, const RunRequest& request) {
  if (!cluster) return cluster;
  ERNSTFALL_CHECK(check_cluster(*cluster));
  ERNSTFALL_CHECK(confirm_destruction(*cluster, request.consent));
  return cluster;
}

Result<std::string> plan_once(const Cluster& cluster, const Scenario& scenario,
                              const RunRequest& request, const std::stop_token& stop) {
  RunRequest dry = request;
  dry.dry_run = true;
  const RunOptions options = dry.options(cluster, scenario);
  const auto progress = make_console_progress();
  ERNSTFALL_TRY(const RunOutcome outcome,
                run_scenario(cluster, scenario, options, *progress, stop));
  return outcome.plan_text;
}

std::filesystem::path RunRequest::status_page() const {
  return status_folder == "" ? "" : status_page_in(status_folder.value_or(runs));
}

void RunRequest::refresh_status_page() const {
  if (const auto page = status_page(); !page.empty())
    refresh_status(page.parent_path(), output.language);
}

void RunRequest::print_status(const std::string& cluster_name) const {
  const std::filesystem::path page = status_page();
  if (page.empty() || output.view().format != Format::console) return;
  const Result<RunTable> table = recall(page.parent_path(), cluster_name);
  warn_on(table);
  if (!table) return;
  const Document screen = first_screen_of(status_now(page.parent_path(), *table), output.view());
  fmt::print(output.to, "\n{}", write_page(screen, output.view()));
  output.print_path(page);
}

Result<MadeRun> run_once(const Cluster& cluster, const Scenario& scenario,
                         const RunRequest& request, const std::stop_token& stop) {
  const auto progress = make_console_progress();
  ERNSTFALL_TRY(
      const RunOutcome outcome,
      run_scenario(cluster, scenario, request.options(cluster, scenario), *progress, stop));
  progress->phase("report", outcome.folder.string());
  ERNSTFALL_TRY(LoadedRun loaded, load_run(outcome.folder, catalogue()));
  // A full disk must not keep the result from whoever waits for it.
  const Status stored = write_reports(outcome.folder, loaded.report, loaded.history,
                                      request.output.language, request.status_page());
  warn_on(stored);
  MadeRun made{outcome.folder, std::move(loaded), read_summary(outcome.folder)};
  if (!made.summary && !stored) made.summary = tl::unexpected(stored.error());
  if (!is_worse_than_before(made.loaded.report) || stop.stop_requested()) return made;
  progress->phase("check", "what is wrong with the cluster now");
  if (auto found = check_until_fit(cluster, {}, {}, stop, *request.world)) {
    warn_on(write_file_atomic(made.folder / "check.html",
                              render(*found, {Format::html, request.output.language})));
    found->situation.may_show_secrets = false;
    made.found = std::move(*found);
  } else {
    progress->warn("check: " + to_string(found.error()));
  }
  return made;
}

}  // namespace ernstfall
