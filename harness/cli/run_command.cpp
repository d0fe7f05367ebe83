// run_command: `ernstfall run SCENARIO...`: runs scenarios one after the other and reports each.

#include "harness/cli/options.h"
#include "harness/core/text.h"
#include "harness/launch/scenario_check.h"
#include "harness/launch/signals.h"
#include "harness/suite/suite.h"
#include "harness/workflows/run_and_print.h"
#include "harness/workflows/suite_run.h"

namespace ernstfall::cli {
namespace {

struct RunArguments : RunRequest {
  std::vector<std::string> files;  // or names of scenarios
  std::string repeat;
  std::string resume;  // a suite folder
};

Status take_repeat(const RunArguments& options, Scenario& scenario) {
  if (options.repeat.empty()) return {};
  if (scenario.threshold)
    return fail_at(Errc::usage, scenario.source.string(),
                   "--repeat: a threshold has a repeat of its own");
  const auto repeat = parse_repeat(options.repeat);
  if (!repeat) return fail(Errc::usage, "--repeat {}", repeat.error().what);
  scenario.repeat = *repeat;
  return {};
}

// A suite knows its scenario and cluster; another cluster is another test.
Result<ExitCode> resume(const RunArguments& options) {
  if (!options.files.empty() || !options.repeat.empty() || options.seed || options.dry_run ||
      !options.cluster.file.empty() || !options.cluster.lab.empty())
    return fail(Errc::usage,
                "--resume takes scenario, cluster, seed and repeat from the suite's own folder");
  std::error_code ec;
  const auto folder = std::filesystem::canonical(options.resume, ec);
  if (ec || !is_suite_folder(folder))
    return fail_at(Errc::usage, options.resume, "not the folder of a suite");
  ERNSTFALL_TRY(Cluster cluster, load_cluster(folder / "cluster.yaml"));
  ERNSTFALL_CHECK(enter_namespace_of(cluster));
  ERNSTFALL_TRY(cluster, vetted(cluster, options));
  ERNSTFALL_TRY(const Scenario scenario, scenario_of_suite(folder));
  ERNSTFALL_CHECK(check_scenario(scenario, &cluster));
  ERNSTFALL_CHECK(check_consent(cluster, options.consent));
  return resume_suite(folder, cluster, options, stop_on_signals());
}

Result<ExitCode> run_all(const RunArguments& options) {
  if (!options.resume.empty()) return resume(options);
  if (options.files.empty())
    return fail(Errc::usage,
                "which scenario? expected a file, or a name: ernstfall list scenarios");
  // All files are read before the first node is touched: a typo in the last one costs nothing.
  std::vector<Scenario> scenarios;
  for (const std::string& file : options.files) {
    ERNSTFALL_TRY(Scenario scenario, read_scenario(file, options.cluster.file));
    ERNSTFALL_CHECK(take_repeat(options, scenario));
    scenarios.push_back(std::move(scenario));
  }
  ERNSTFALL_TRY(const Cluster cluster, vetted(open_cluster(options.cluster), options));
  for (Scenario& scenario : scenarios) {
    ERNSTFALL_TRY(scenario, scenario_for(scenario, cluster));
  }
  if (!options.dry_run) ERNSTFALL_CHECK(check_consent(cluster, options.consent));
  const std::stop_token stop = stop_on_signals();
  ExitCode worst = ExitCode::pass;
  for (const Scenario& scenario : scenarios) {
    ERNSTFALL_TRY(const ExitCode code, run_and_print(cluster, scenario, options, stop));
    worst = worse(worst, code);
    if (stop.stop_requested() || code == ExitCode::dirty) break;
  }
  return worst;
}

}  // namespace

void add_run(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<RunArguments>(
      app, context, "run", run_all, "run scenarios and report what happened");
  command->add_option("scenarios", options->files,
                      "names (see `ernstfall list scenarios`) or files");
  add_run_options(*command, *options, "read the nodes and print every command, but change nothing");
  command->add_option("--seed", options->seed,
                      "seed for load, targets and soaks (default: random)");
  command->add_option("--repeat", options->repeat,
                      "runs per scenario: 10, or 5..20 to stop as soon as the result is clear");
  command->add_option("--resume", options->resume,
                      "continue a stopped suite (repeats or threshold)");
  add_verbose_option(*command, options->output);
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

void add_rehearse(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<RunArguments>(app, context, "rehearse", run_all,
                                "prove that the standby could take over, without an outage");
  options->files = {"rehearsal"};
  add_run_options(*command, *options, "read the nodes and print the plan, but change nothing");
  command->add_flag(
      "--compare-all", options->compare_all,
      "compare every block in use on both disks; only `guards.windows` ends it early");
  add_verbose_option(*command, options->output);
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

}  // namespace ernstfall::cli
