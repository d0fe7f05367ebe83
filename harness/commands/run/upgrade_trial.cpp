// upgrade_trial: takes the cluster's own rehearsal, so that its key file, port and room hold here too.
#include "harness/commands/run/upgrade_trial.h"

#include "harness/commands/chosen_scenarios.h"
#include "harness/execution/faults/fault.h"
#include "harness/execution/rehearsal/trial/manifest.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/config/yaml_decoder.h"

namespace ernstfall {
namespace {

constexpr Nanos kTrialBesideMigration = std::chrono::hours(2);  // for a download and three listings
constexpr Nanos kLongestMigration = std::chrono::hours(12);

Status check_new_container(const Cluster& cluster, const UpgradeOptions& upgrade) {
  if (!cluster.serves_from_containers()) return {};
  if (upgrade.image.empty() || !upgrade.command.empty() || !upgrade.manifest_file.empty())
    return fail(Errc::usage,
                "the service runs as a container; expected its new version in --image");
  return {};
}

Status check_new_version(const Cluster& cluster, const UpgradeOptions& upgrade) {
  const bool has_image = cluster.serves_from_pods() || cluster.serves_from_containers();
  if (!cluster.has_web_service() || (!has_image && cluster.service->units.empty()))
    return fail(Errc::usage,
                "an upgrade trial needs `service.url` in the cluster file, and `service.pods`, "
                "`service.containers` or "
                "`service.units`");
  if (cluster.drbd && !cluster.drbd->also.empty())
    return fail(Errc::usage,
                "an upgrade trial copies one DRBD resource, but the service lies on several");
  if (has_image && (!upgrade.names_version() || !upgrade.command.empty()))
    return fail(Errc::usage,
                "the service runs as a pod; expected its new version in --image or --manifest");
  if (!has_image &&
      (trim(upgrade.command).empty() || !upgrade.image.empty() || !upgrade.manifest_file.empty()))
    return fail(Errc::usage, "the service runs as a unit; expected its new version in --command");
  if (!is_alphanumeric(upgrade.image, "._-/:@") || upgrade.image.starts_with('-') ||
      upgrade.image.find("//") != std::string::npos)
    return fail(Errc::usage, "--image: expected a name such as opencloudeu/opencloud:7.2");
  if (upgrade.migration_max < std::chrono::seconds(1) || upgrade.migration_max > kLongestMigration)
    return fail(Errc::usage, "--migration-max: expected 1s to 12h");
  const Argv& units = cluster.service->units;
  const auto is_target = [&upgrade](const std::string& unit) {
    return unit == upgrade.target || unit == upgrade.target + ".service" ||
           unit + ".service" == upgrade.target;
  };
  if (!has_image && (units.size() > 1 || !upgrade.target.empty()) &&
      std::ranges::none_of(units, is_target))
    return fail(Errc::usage, "--unit has to name the unit that gets the command{}",
                yaml::suggestion(upgrade.target, units));
  return {};
}

Status set_trial_limit(FaultStep& step, const char* name, const char* option,
                       const std::string& text) {
  if (text.empty()) return {};
  const auto value =
      parse_param(find_by(find_fault(step.fault)->params, &ParamSpec::name, name)->kind, text);
  if (!value) return fail(Errc::usage, "{}: {}", option, value.error().what);
  step.params[name] = *value;
  return {};
}

Result<Scenario> trial_scenario(const Cluster& cluster, const UpgradeOptions& upgrade,
                                const RunRequest& request) {
  ERNSTFALL_TRY(const Scenario written, read_scenario("rehearsal", request.cluster.file));
  ERNSTFALL_CHECK(check_only_rehearses(written));
  ERNSTFALL_TRY(Scenario scenario, scenario_for(written, cluster));
  scenario.name = kUpgradeTrialTag;
  scenario.tags = {kUpgradeTrialTag};
  scenario.title = "upgrade trial";
  scenario.cause = "the standby upgrades the service on a copy of its data, in a private network";
  scenario.effect = "the new version starts and keeps every file, and users notice nothing";
  scenario.checks.clear();
  scenario.repeat = {};
  scenario.faults.resize(1);
  FaultStep& step = scenario.faults.front();
  step.hold = kTrialBesideMigration + upgrade.migration_max;
  step.params.erase("service");
  // A new version often migrates before it answers.
  if (!step.params.contains("start_max"))
    ERNSTFALL_CHECK(set_trial_limit(step, "start_max", "", "5min"));
  ERNSTFALL_CHECK(set_trial_limit(step, "start_max", "--start-max", upgrade.start_max));
  ERNSTFALL_CHECK(set_trial_limit(step, "room", "--room", upgrade.room));
  ERNSTFALL_CHECK(set_trial_limit(step, "cuts", "--cuts", upgrade.cuts));
  ERNSTFALL_CHECK(check_scenario(scenario, &cluster));
  return scenario;
}

}  // namespace

Result<PlannedTrial> plan_trial(const Cluster& cluster, const UpgradeOptions& upgrade,
                                const RunRequest& request) {
  ERNSTFALL_CHECK(check_new_container(cluster, upgrade));
  ERNSTFALL_CHECK(check_new_version(cluster, upgrade));
  PlannedTrial planned{{}, request};
  TrialRequest& wanted = planned.request.rehearsal.trial.emplace(upgrade);
  if (!upgrade.manifest_file.empty()) {
    ERNSTFALL_TRY(const nlohmann::json objects, trial::read_manifest(upgrade.manifest_file));
    wanted.manifest_json = dump_json(objects);
  }
  ERNSTFALL_TRY(planned.scenario, trial_scenario(cluster, upgrade, request));
  return planned;
}

}  // namespace ernstfall
