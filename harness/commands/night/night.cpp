// night: chooses the cluster and the scenarios of a night, and reports it.
#include <fmt/core.h>

#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/night/night_heal.h"
#include "harness/commands/night/night_run.h"
#include "harness/commands/night/night_tell.h"
#include "harness/commands/none_fits.h"
#include "harness/commands/run/awake.h"
#include "harness/commands/setup/twin_lab.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// A folder without a rehearsal gets the shipped one, unless --scenarios has named it.
Status place_rehearsal(const Cluster& cluster, const NightSettings& settings,
                       std::vector<Scenario>& scenarios) {
  const bool is_given = !settings.scenarios.empty();
  // A twin's standby says nothing about the real one.
  if (!cluster.nights.value_or(NightsConfig()).rehearse || (settings.on_twin && !is_given)) {
    std::erase_if(scenarios, is_night_rehearsal);
  } else if (!is_given && !contains(scenarios, &Scenario::name, kNightRehearsal)) {
    ERNSTFALL_TRY(const Scenario shipped, read_scenario(kNightRehearsal));
    if (auto fitted = scenario_for(shipped, cluster)) scenarios.push_back(std::move(*fitted));
  }
  return {};
}

Result<std::vector<Scenario>> night_scenarios(const Cluster& cluster,
                                              const NightSettings& settings) {
  // A twin has a cluster file of its own, but runs its owner's scenarios.
  ERNSTFALL_TRY(const Cluster owner,
                settings.on_twin ? load_cluster(settings.cluster.file) : Result<Cluster>(cluster));
  ERNSTFALL_CHECK(
      check_accepted_scenarios(cluster, scenario_folder(owner, settings.scenarios).string()));
  ERNSTFALL_CHECK(check_chosen_words(cluster, settings.scenarios));
  ERNSTFALL_TRY(const ScenarioFiles found, scenario_files_of(owner, settings.scenarios));
  ERNSTFALL_TRY(std::vector<Scenario> scenarios,
                settings.faults == NightsConfig::Faults::never
                    ? load_scenarios(cluster, found.files)
                    : load_nightly_scenarios(cluster, found, settings.budget.is_set()));
  ERNSTFALL_CHECK(place_rehearsal(cluster, settings, scenarios));
  return scenarios;
}

void note_idle_words(const NightChoice& choice, const std::vector<NightTurn>& turns) {
  for (const std::string& word : choice.included)
    if (std::ranges::none_of(turns, [&word](const NightTurn& turn) {
          return has_name_or_tag(*turn.scenario, word);
        }))
      fmt::print(stderr,
                 "!  nights.scenarios: {} adds nothing: it is excluded, does not fit this cluster "
                 "or cannot run at night\n",
                 word);
}

Status check_something_runs(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                            const NightSettings& settings) {
  const NightsConfig config = cluster.nights.value_or(NightsConfig());
  const NightChoice choice = night_choice(cluster);
  const std::vector<NightTurn> turns = night_turns(scenarios, {}, settings.budget, choice);
  note_idle_words(choice, turns);
  if (turns.empty())
    return tl::unexpected(none_fits(cluster, scenarios, settings.scenarios,
                                    !config.scenarios.empty() ? "is chosen by nights.scenarios"
                                    : settings.budget.is_set()
                                        ? "takes turns in a nightly run"
                                        : "has the tag \"nightly\" (--budget takes all in turn)"));
  if (config.faults != NightsConfig::Faults::never ||
      std::ranges::any_of(turns, &NightTurn::rehearses))
    return {};
  return fail_at(Errc::usage, cluster.source.string(),
                 "nothing to run: nights.faults is never{}, and the rehearsal {}",
                 cluster.nights ? "" : " by default",
                 !config.rehearse             ? "is turned off"
                 : settings.scenarios.empty() ? "does not fit this cluster"
                                              : "is not added to --scenarios");
}

// A wrong choice must neither pass for a good night, nor leave an earlier run's fault in place.
Result<std::vector<Scenario>> chosen_or_told(const Cluster& cluster,
                                             const NightSettings& settings) {
  auto scenarios = night_scenarios(cluster, settings);
  const Status chosen = scenarios.and_then(
      [&](const auto& all) { return check_something_runs(cluster, all, settings); });
  if (chosen) return scenarios;
  if (!settings.dry_run && check_consent(cluster, settings.consent)) {
    warn_on(heal_earlier_runs(cluster, settings, stop_on_signals()));
    tell_failure(cluster, chosen.error(), settings.output.language);
  }
  return tl::unexpected(chosen.error());
}

}  // namespace

Result<ExitCode> night_on_cluster(NightSettings settings) {
  if (settings.on_twin && settings.cluster.file.empty())
    return fail(Errc::usage, "--on-twin needs --cluster FILE");
  ERNSTFALL_TRY(const Cluster cluster, settings.on_twin
                                           ? vetted(open_twin(settings.cluster.file), settings)
                                           : open_as_it_stands(settings));
  settings.faults = cluster.nights.value_or(NightsConfig()).faults;
  ERNSTFALL_TRY(const std::vector<Scenario> scenarios, chosen_or_told(cluster, settings));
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
