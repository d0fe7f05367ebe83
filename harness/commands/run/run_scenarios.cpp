// run_scenarios: checks all files before the first run, and ends after a dirty one.
#include "harness/commands/run/run_scenarios.h"

#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/run/awake.h"
#include "harness/commands/run/run_and_print.h"
#include "harness/commands/run/suite_run.h"
#include "harness/execution/run/guards/expected_targets.h"
#include "harness/execution/suite/suite.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/cluster/stored_cluster.h"

namespace ernstfall {
namespace {

Status take_repeat(const ScenariosRequest& options, Scenario& scenario) {
  if (options.repeat.empty()) return {};
  if (scenario.threshold)
    return fail_at(Errc::usage, scenario.source.string(),
                   "--repeat: a threshold has a repeat of its own");
  const auto repeat = parse_repeat(options.repeat);
  if (!repeat) return fail(Errc::usage, "--repeat {}", repeat.error().what);
  scenario.repeat = *repeat;
  return {};
}

Status add_scenarios(const Argv& files, const ScenariosRequest& options,
                     std::vector<Scenario>& scenarios) {
  for (const std::string& file : files) {
    ERNSTFALL_TRY(Scenario scenario, read_scenario(file, options.cluster.file));
    if (options.only_rehearses) ERNSTFALL_CHECK(check_only_rehearses(scenario));
    ERNSTFALL_CHECK(take_repeat(options, scenario));
    scenarios.push_back(std::move(scenario));
  }
  return {};
}

// A suite knows its scenario and cluster; another cluster is another test.
Result<ExitCode> resume_named_suite(const ScenariosRequest& options) {
  if (!options.files.empty() || !options.repeat.empty() || options.seed || options.dry_run ||
      !options.cluster.file.empty() || !options.cluster.lab.empty())
    return fail(Errc::usage,
                "--resume takes scenario, cluster, seed and repeat from the suite's own folder");
  std::error_code ec;
  const auto folder = std::filesystem::canonical(options.resume, ec);
  if (ec || !is_suite_folder(folder))
    return fail_at(Errc::usage, options.resume, "not the folder of a suite");
  ERNSTFALL_TRY(Cluster cluster, load_whole_cluster(folder));
  ERNSTFALL_CHECK(enter_namespace_of(cluster));
  ERNSTFALL_TRY(cluster, vetted(cluster, options));
  ERNSTFALL_TRY(const Scenario scenario, scenario_of_suite(folder));
  ERNSTFALL_CHECK(check_scenario(scenario, &cluster));
  ERNSTFALL_CHECK(check_consent(cluster, options.consent));
  const auto awake = stay_awake();
  return resume_suite(folder, cluster, options, stop_on_signals());
}

}  // namespace

Result<ExitCode> run_scenarios(const ScenariosRequest& options) {
  if (!options.resume.empty()) return resume_named_suite(options);
  if (options.files.empty())
    return fail(Errc::usage,
                "which scenario? expected a file, or a name: ernstfall list scenarios");
  // All files are read before the first node is touched: a typo in the last one costs nothing.
  Argv files = options.files;
  const bool wants_basics = take_basics_tag(files, options.cluster.file);
  std::vector<Scenario> scenarios;
  ERNSTFALL_CHECK(add_scenarios(files, options, scenarios));
  ERNSTFALL_TRY(Cluster cluster, vetted(open_cluster(options.cluster), options));
  if (wants_basics) {
    ERNSTFALL_TRY(Argv basics, basics_for(with_primary(cluster, options.consent.primary)));
    std::erase_if(basics, [&files](const std::string& name) { return contains(files, name); });
    ERNSTFALL_CHECK(add_scenarios(basics, options, scenarios));
  }
  for (const Scenario& scenario : scenarios)
    ERNSTFALL_CHECK(scenario_for(scenario, with_primary(cluster, options.consent.primary)));
  if (!options.dry_run) ERNSTFALL_CHECK(check_consent(cluster, options.consent));
  ERNSTFALL_TRY(cluster, with_roles_now(cluster, options));
  for (Scenario& scenario : scenarios) {
    ERNSTFALL_TRY(scenario, fit_scenario(scenario, cluster));
    ERNSTFALL_CHECK(check_expected_targets(scenario, cluster, options.consent.primary));
    ERNSTFALL_CHECK(check_scenario(scenario, &cluster));
  }
  const std::stop_token stop = stop_on_signals();
  const auto awake = options.dry_run ? nullptr : stay_awake();
  ExitCode worst = ExitCode::pass;
  for (const Scenario& scenario : scenarios) {
    ERNSTFALL_TRY(const ExitCode code, run_and_print(cluster, scenario, options, stop));
    worst = worse(worst, code);
    if (stop.stop_requested() || code == ExitCode::dirty) break;
  }
  if (wants_basics && !options.dry_run) options.print_status(cluster.name);
  return worst;
}

}  // namespace ernstfall
