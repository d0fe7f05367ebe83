// night_command: `ernstfall night`: what is due, without anybody watching.

#include <algorithm>

#include "harness/cli/awake.h"
#include "harness/cli/base/scenario_check.h"
#include "harness/cli/base/signals.h"
#include "harness/cli/night_run.h"
#include "harness/cli/none_fits.h"
#include "harness/cli/options.h"
#include "harness/cli/twin_lab.h"
#include "harness/core/lists.h"
#include "harness/core/units.h"

namespace ernstfall::cli {
namespace {

namespace fs = std::filesystem;

// Applies `nights` of the cluster file. A folder without a rehearsal gets the shipped one.
Status follow_cluster_file(const Cluster& cluster, NightSettings& settings,
                           std::vector<Scenario>& scenarios) {
  const NightsConfig config = cluster.nights.value_or(NightsConfig());
  settings.faults = config.faults;
  // A twin's standby says nothing about the real one.
  if (!config.rehearse || settings.on_twin) {
    std::erase_if(scenarios, is_night_rehearsal);
  } else if (!contains(scenarios, &Scenario::name, kNightRehearsal)) {
    ERNSTFALL_TRY(const Scenario shipped, read_scenario(kNightRehearsal));
    if (auto fitted = scenario_for(shipped, cluster)) scenarios.push_back(std::move(*fitted));
  }
  if (config.faults == NightsConfig::Faults::never &&
      std::ranges::none_of(scenarios, is_night_rehearsal))
    return fail_at(Errc::usage, cluster.source.string(),
                   "nothing to run: nights.faults is never, and the rehearsal {}",
                   config.rehearse ? "does not fit this cluster" : "is turned off");
  return {};
}

Result<ExitCode> night(NightSettings settings) {
  const bool scenarios_given = !settings.scenarios.empty();
  // Looked up here because a twin has a cluster file of its own.
  if (settings.scenarios.empty()) settings.scenarios = scenarios_beside(settings.cluster.file);
  if (settings.on_twin && settings.cluster.file.empty())
    return fail(Errc::usage, "--on-twin needs --cluster FILE");
  ERNSTFALL_TRY(const Cluster cluster, vetted(settings.on_twin ? open_twin(settings.cluster.file)
                                                               : open_cluster(settings.cluster),
                                              settings));
  ERNSTFALL_CHECK(check_accepted_scenarios(cluster, settings.scenarios));
  ERNSTFALL_TRY(std::vector<Scenario> scenarios, load_scenarios_for(cluster, settings.scenarios));
  if (!scenarios_given) ERNSTFALL_CHECK(follow_cluster_file(cluster, settings, scenarios));
  if (night_turns(scenarios, {}, settings.budget).empty())
    return tl::unexpected(none_fits(cluster, scenarios, settings.scenarios,
                                    settings.budget.is_set()
                                        ? "takes turns in a night"
                                        : "has the tag \"nightly\" (--budget takes all in turn)"));
  if (settings.dry_run) {
    ERNSTFALL_CHECK(print_night_plan(cluster, scenarios, settings));
    return ExitCode::pass;
  }
  ERNSTFALL_CHECK(check_consent(cluster, settings.consent));
  const std::stop_token stop = stop_on_signals();
  const auto awake = stay_awake();
  ERNSTFALL_TRY(const NightReport report, run_night(cluster, scenarios, settings, stop));
  settings.output.print(report);
  settings.output.print_path(
      (fs::absolute(settings.runs) / report.night_id / "night.html").lexically_normal());
  return exit_code_for(report);
}

}  // namespace

void add_night(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<NightSettings>(
      app, context, "night", night,
      "rehearse, run the scenarios that are due and report what changed");
  add_run_options(*command, *options, "print what would run and what it would cost");
  add_scenarios_option(*command, options->scenarios);
  add_parsed(*command, "--budget", options->budget.time, parse_duration,
             "time per night, such as 60min: rotates through all scenarios, least recently tested "
             "first, instead of those tagged nightly");
  add_parsed(*command, "--outage", options->budget.outage, parse_duration,
             "like --budget, but limits the total outage per night");
  command->add_option("--metrics", options->metrics,
                      "textfile folder of the Prometheus node exporter");
  command->add_flag("--on-twin", options->on_twin,
                    "run in a lab copy of the cluster, which itself is only read");
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

}  // namespace ernstfall::cli
