// night: chooses the cluster and the scenarios of a night, and reports it.
#include "harness/commands/launch/scenario_check.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/night/night_run.h"
#include "harness/commands/none_fits.h"
#include "harness/commands/run/awake.h"
#include "harness/commands/setup/twin_lab.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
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

}  // namespace

Result<ExitCode> night_on_cluster(NightSettings settings) {
  const bool scenarios_given = !settings.scenarios.empty();
  // Looked up here because a twin has a cluster file of its own.
  if (settings.scenarios.empty()) settings.scenarios = scenarios_beside(settings.cluster.file);
  if (settings.on_twin && settings.cluster.file.empty())
    return fail(Errc::usage, "--on-twin needs --cluster FILE");
  ERNSTFALL_TRY(const Cluster cluster, settings.on_twin
                                           ? vetted(open_twin(settings.cluster.file), settings)
                                           : open_as_it_stands(settings));
  ERNSTFALL_CHECK(check_accepted_scenarios(cluster, settings.scenarios));
  ERNSTFALL_TRY(std::vector<Scenario> scenarios, load_scenarios_for(cluster, settings.scenarios));
  if (!scenarios_given) ERNSTFALL_CHECK(follow_cluster_file(cluster, settings, scenarios));
  if (night_turns(scenarios, {}, settings.budget).empty())
    return tl::unexpected(none_fits(cluster, scenarios, settings.scenarios,
                                    settings.budget.is_set()
                                        ? "takes turns in a nightly run"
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

}  // namespace ernstfall
