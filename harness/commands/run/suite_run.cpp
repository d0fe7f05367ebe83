// suite_run: the runs of a suite on a real cluster.
#include "harness/commands/run/suite_run.h"

#include <fmt/core.h>

#include "harness/analysis/limits/ranges.h"
#include "harness/analysis/limits/read_nodes.h"
#include "harness/analysis/suite/suite_report.h"
#include "harness/analysis/suite/trial.h"
#include "harness/analysis/table/impact_estimate.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/console_progress.h"
#include "harness/commands/results/remembered.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/guards/in_progress.h"
#include "harness/execution/run/run_folder.h"
#include "harness/execution/suite/suite.h"
#include "harness/execution/suite/whole_price.h"
#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/stored_cluster.h"
#include "harness/input/scenario/stored_scenario.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// A local failure or a wrong configuration ends a suite. Any other error means that
// this run could not begin: nothing was touched, and the cluster may be fit again for the next one.
bool ends_suite(const Error& error) {
  switch (error.code) {
    case Errc::usage:
    case Errc::auth:
    case Errc::host_key:
    case Errc::unsupported:
    case Errc::io:
    case Errc::corrupt:
    case Errc::internal:
      return true;
    case Errc::unreachable:
    case Errc::busy:
    case Errc::postponed:
    case Errc::timeout:
    case Errc::cancelled:
    case Errc::protocol:
    case Errc::refused:
      break;
  }
  return false;
}

Result<SuiteRun> run_in_suite(const Cluster& cluster, const Scenario& once,
                              const Threshold* threshold, const RunOptions& options,
                              const RunRequest& request, const std::stop_token& stop) {
  SuiteRun run;
  const auto progress = make_console_progress();
  const auto outcome = run_scenario(cluster, once, options, *progress, stop);
  if (!outcome) {
    if (ends_suite(outcome.error())) return tl::unexpected(outcome.error());
    run.why = {Msg::rec_could_not_begin, {inner(message_of(outcome.error()))}};
    run.interrupted = stop.stop_requested();
    return run;
  }
  run.folder = outcome->folder.filename().string();
  ERNSTFALL_TRY(const LoadedRun loaded, load_run(outcome->folder, catalogue()));
  ERNSTFALL_CHECK(write_reports(outcome->folder, loaded.report, loaded.history,
                                request.output.language, request.status_page()));
  const Trial trial = judge_trial(row_of(loaded.report, loaded.history), threshold);
  run.outcome = trial.outcome;
  run.why = trial.why;
  run.dirty = loaded.report.verdict == RunVerdict::dirty;
  run.interrupted = outcome->interrupted;
  return run;
}

Result<fs::path> write_suite(const fs::path& folder, Language language) {
  ERNSTFALL_TRY(const SuiteReport report, load_suite(folder, catalogue()));
  return write_report(folder, report.file_stem(), report, language);
}

Status check_may_begin(const Cluster& cluster, const fs::path& runs) {
  ERNSTFALL_CHECK(check_nobody_runs(cluster));
  const std::string owed = find_unhealed_run(runs, cluster.name);
  if (owed.empty()) return {};
  return fail_at(Errc::refused, owed, "this run still owes an undo; first: ernstfall heal {}",
                 shell_quote_word(owed));
}

Result<Scenario> at_size_of(const Cluster& cluster, const Scenario& scenario,
                            const RunRequest& request, const std::stop_token& stop) {
  if (!scenario.threshold || !scenario.threshold->fit) return scenario;
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, *request.world));
  const LimitsReport today = limits_from(read_resources(*nodes, stop));
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped before anything was touched");
  for (const Text& gap : today.unread) fmt::print(stderr, "!  {}\n", gap.english());
  return fit_search(scenario, today);
}

Result<std::string> suite_price(const Cluster& cluster, const Scenario& scenario,
                                const RunRequest& request) {
  ERNSTFALL_TRY(std::string text, suite_cost(scenario));
  if (const auto& load = scenario.household)
    text += "\nwith " + files_text(load->up_to, load->bytes_of(load->up_to)).english();
  ERNSTFALL_TRY(const WholePrice price,
                whole_price(scenario, estimate_impact(
                                          scenario, cluster,
                                          past_runs(request.runs, cluster.name, request.dry_run))));
  return text + "\nin all: " + price.words();
}

// A resumed search must choose its levels by the outcomes that its report shows.
std::vector<TrialOutcome> outcomes_as_reported(const fs::path& folder) {
  const auto report = load_suite(folder, catalogue());
  return report ? pluck(report->runs, &SuiteRunResult::outcome) : std::vector<TrialOutcome>();
}

Result<ExitCode> go(const fs::path& folder, const Cluster& cluster, const Scenario& scenario,
                    std::uint64_t seed, const RunRequest& request, const std::stop_token& stop) {
  ERNSTFALL_TRY(const auto lock, FileLock::try_lock(folder / "lock"));
  if (!lock)
    return fail_at(Errc::refused, folder.string(), "another process is running this suite");
  ERNSTFALL_CHECK(check_may_begin(cluster, folder));
  ERNSTFALL_TRY(const std::string cost, suite_price(cluster, scenario, request));
  fmt::print(stderr, "{}\n{}\n", folder.string(), cost);
  RunOptions options = request.options(cluster, scenario);
  options.runs_root = folder;
  options.seed = seed;
  const Threshold* threshold = scenario.threshold ? &*scenario.threshold : nullptr;
  SuiteHooks hooks;
  hooks.run = [&](const Scenario& once, const SuiteStep&) {
    return run_in_suite(cluster, once, threshold, options, request, stop);
  };
  hooks.clear = [&folder] {
    const auto report = load_suite(folder, catalogue());
    return report ? clear_answer(*report) : Text();
  };
  hooks.say = [](const std::string& text) { fmt::print(stderr, "-- {}\n", text); };
  hooks.after_run = [&folder, &request] { warn_on(write_suite(folder, request.output.language)); };
  // A search can outlast a night's window, and runs that are refused would use up its trials.
  hooks.must_pause = [&] {
    const Status open = threshold != nullptr ? check_window_now(cluster) : Status();
    return open ? Text() : message_of(open.error());
  };
  if (threshold != nullptr) hooks.judged_again = outcomes_as_reported(folder);
  ERNSTFALL_TRY(const SuiteState state, run_suite(folder, scenario, hooks, stop));
  ERNSTFALL_TRY(const SuiteReport report, load_suite(folder, catalogue()));
  ERNSTFALL_TRY(const fs::path page, write_report(folder, report.file_stem(), report,
                                                  request.output.language, request.status_page()));
  request.refresh_status_page();
  if (state.end.id == Msg::rec_stopped_by_user ||
      (state.end.id != Msg::rec_suite_complete && !hooks.must_pause().empty()))
    fmt::print(stderr, "to continue: {}\n",
               as_usable_here("ernstfall run --resume " + shell_quote_word(folder.string())));
  request.output.print(report);
  request.output.print_path(page);
  return exit_code_for(report);
}

// Only a suite that may be resumed needs its steps whole.
Result<ExitCode> leave_no_secrets(const fs::path& folder, Result<ExitCode> ended) {
  if (ended && !has_trials_left(folder)) remove_private_twins(folder);
  return ended;
}

}  // namespace

Result<std::string> plan_suite(const Cluster& cluster, const Scenario& written,
                               const RunRequest& request, const std::stop_token& stop) {
  ERNSTFALL_TRY(const Scenario scenario, at_size_of(cluster, written, request, stop));
  ERNSTFALL_TRY(const std::string plan, plan_once(cluster, scenario_once(scenario), request, stop));
  ERNSTFALL_TRY(const std::string price, suite_price(cluster, scenario, request));
  return fmt::format("{}\nthe first one:\n{}", price, plan);
}

Result<Scenario> scenario_of_suite(const fs::path& folder) {
  ERNSTFALL_TRY(Scenario scenario, load_whole_scenario(folder, catalogue()));
  ERNSTFALL_TRY(const SuiteState state, read_suite(folder));
  if (!state.scenario.empty()) scenario.name = state.scenario;
  return scenario;
}

bool has_trials_left(const fs::path& folder) {
  const auto scenario = scenario_of_suite(folder);
  const auto state = read_suite(folder);
  if (!scenario || !state) return false;
  const auto step = next_step(*scenario, with_outcomes(*state, outcomes_as_reported(folder)), {});
  return step && step->scenario;
}

Result<ExitCode> start_suite(const Cluster& cluster, const Scenario& written,
                             const RunRequest& request, const std::stop_token& stop) {
  ERNSTFALL_CHECK(check_may_begin(cluster, request.runs));
  ERNSTFALL_TRY(const Scenario scenario, at_size_of(cluster, written, request, stop));
  const std::uint64_t seed = run_options(request.runs, request.dead_man, request.seed).seed;
  ERNSTFALL_TRY(const fs::path folder,
                create_suite_folder(request.runs, cluster, scenario, seed, ERNSTFALL_VERSION));
  return leave_no_secrets(folder, go(folder, cluster, scenario, seed, request, stop));
}

Result<ExitCode> resume_suite(const fs::path& folder, const Cluster& cluster,
                              const RunRequest& request, const std::stop_token& stop) {
  ERNSTFALL_TRY(const Scenario scenario, scenario_of_suite(folder));
  ERNSTFALL_TRY(const SuiteState state, read_suite(folder));
  return leave_no_secrets(folder, go(folder, cluster, scenario, state.seed, request, stop));
}

}  // namespace ernstfall
