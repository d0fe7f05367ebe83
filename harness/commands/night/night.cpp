// night: chooses the cluster and the scenarios of a night, and reports it.
#include <fmt/core.h>

#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/night/night_heal.h"
#include "harness/commands/night/night_look.h"
#include "harness/commands/night/night_run.h"
#include "harness/commands/night/night_tell.h"
#include "harness/commands/night/night_watch.h"
#include "harness/commands/night/outbox.h"
#include "harness/commands/none_fits.h"
#include "harness/commands/run/awake.h"
#include "harness/commands/setup/twin_lab.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// A folder without a rehearsal gets the shipped one, unless --scenarios has named it.
Status place_rehearsal(const Cluster& cluster, const NightSettings& settings,
                       const ScenarioFiles& found, std::vector<Scenario>& scenarios) {
  std::erase_if(scenarios, is_night_rehearsal);
  const bool is_given = !settings.scenarios.empty();
  // A twin's standby says nothing about the real one.
  if (!cluster.nights.value_or(NightsConfig()).rehearse || (settings.on_twin && !is_given))
    return {};
  const fs::path* const own = find_by(
      found.files, [](const fs::path& file) { return file.stem(); }, kNightRehearsal);
  if (own == nullptr && is_given) return {};
  ERNSTFALL_TRY(const Scenario written,
                read_scenario(own != nullptr ? own->string() : kNightRehearsal));
  ERNSTFALL_TRY(std::optional<Scenario> fitted, fitted_rehearsal(written, cluster));
  if (fitted) scenarios.push_back(std::move(*fitted));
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
  ERNSTFALL_CHECK(place_rehearsal(cluster, settings, found, scenarios));
  const Cluster named = settings.on_twin ? equipped_like_twin(owner) : cluster;
  ERNSTFALL_CHECK(check_own_scenarios(named, found.files, [&](const Scenario& own) {
    return settings.faults != NightsConfig::Faults::never && !is_night_rehearsal(own) &&
           night_choice(cluster).takes(own, settings.budget.is_set());
  }));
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

Result<Cluster> night_cluster(const NightSettings& settings) {
  return settings.on_twin ? vetted(open_twin(settings.cluster.file), settings)
                          : open_as_it_stands(settings);
}

Result<std::vector<Scenario>> scenarios_of_night(const Cluster& cluster, NightSettings& settings) {
  settings.faults = cluster.nights.value_or(NightsConfig()).faults;
  ERNSTFALL_TRY(std::vector<Scenario> scenarios, night_scenarios(cluster, settings));
  ERNSTFALL_CHECK(check_something_runs(cluster, scenarios, settings));
  return scenarios;
}

Result<ExitCode> plan_night(NightSettings& settings) {
  ERNSTFALL_TRY(const Cluster cluster, night_cluster(settings));
  ERNSTFALL_TRY(const std::vector<Scenario> scenarios, scenarios_of_night(cluster, settings));
  if (!settings.dry_run) ERNSTFALL_CHECK(check_consent(cluster, settings.consent));
  ERNSTFALL_CHECK(print_night_plan(cluster, scenarios, settings));
  return ExitCode::pass;
}

// Every way out of this decides about a message to `owner`.
Result<ExitCode> run_and_tell(const Cluster& owner, NightSettings& settings) {
  const Messenger messenger(owner, settings.output.language);
  const auto cluster = night_cluster(settings);
  if (!cluster) {
    messenger.tell_failure(cluster.error());
    return tl::unexpected(cluster.error());
  }
  const std::stop_token stop = stop_on_signals();
  const auto scenarios = scenarios_of_night(*cluster, settings);
  if (!scenarios) {
    // A wrong choice must neither hide an outage, nor leave an earlier run's fault in place.
    warn_on(heal_earlier_runs(*cluster, settings, stop));
    NightReport night;
    if (!owner.notify.empty() && !settings.on_twin && !is_under_test(*cluster))
      (void)look_at_cluster(night, *cluster, *settings.world, stop);
    messenger.tell_failure(scenarios.error(), night);
    return tl::unexpected(scenarios.error());
  }
  const auto awake = stay_awake();
  ERNSTFALL_TRY(const NightReport report, run_night(*cluster, *scenarios, settings, stop));
  settings.output.print(report);
  settings.output.print_path(report.folder / "night.html");
  return exit_code_for(report);
}

}  // namespace

Result<ExitCode> night_on_cluster(NightSettings settings) {
  if (settings.on_twin && settings.cluster.file.empty())
    return fail(Errc::usage, "--on-twin needs --cluster FILE");
  const auto valid = read_cluster(settings.cluster);
  // Without consent somebody is trying it by hand, and reads the error. A staging copy needs none.
  const bool is_meant = settings.consent.yes ||
                        (valid && (settings.on_twin || check_consent(*valid, settings.consent)));
  if (settings.dry_run || !is_meant) return plan_night(settings);
  if (valid) remember_recipients(*valid);
  const Cluster owner = valid ? *valid : recipients_of(settings.cluster.file);
  if (owner.notify.empty()) return run_and_tell(owner, settings);
  settings.invocation = new_invocation();
  NightWatch watch(owner.source, settings.invocation, settings.output.language);
  auto ended = run_and_tell(owner, settings);
  watch.dismiss();
  return ended;
}

}  // namespace ernstfall
