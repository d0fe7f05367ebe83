// gate_command: `ernstfall gate`: before an upgrade whether there is enough to compare with, after it whether the
// cluster is as good as before. And `ernstfall try-upgrade`, which a gate can include.

#include "harness/commands/cli/options.h"
#include "harness/commands/gate/gate_run.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::cli {
namespace {

void add_upgrade_options(CLI::App& command, UpgradeOptions& upgrade) {
  command.add_option("--image", upgrade.image, "the new version: an image for the service's pod");
  command.add_option("--manifest", upgrade.manifest_file,
                     "or a file with its manifests, as `helm template` prints them");
  command.add_option("--command", upgrade.command, "or a command in place of its unit's own");
  command.add_option("--container,--unit", upgrade.target,
                     "the one to upgrade, if there are several");
  command
      .add_option("--before-start", upgrade.before_start,
                  "shell command that prepares the new version; may be repeated")
      ->allow_extra_args(false);
  command
      .add_option("--after-start", upgrade.after_start, "the same, once the new version answers")
      ->allow_extra_args(false);
  command.add_option(
      "--migrated-when", upgrade.migrated_when,
      "text that it logs after its migration (default: wait until the volume is idle)");
  add_parsed(command, "--migration-max", upgrade.migration_max, parse_duration,
             "time limit for a migration or command")
      ->default_str("30min");
  command.add_option("--start-max", upgrade.start_max, "time limit for a start")
      ->default_str("5min");
  command.add_option("--room", upgrade.room, "memory for changes to the copy")->default_str("1GiB");
  command.add_flag("--all-users", upgrade.all_users,
                   "log in to the copy as every OpenCloud user, and compare their files");
  command.add_option("--admin", upgrade.admin, "an OpenCloud user who may list the others")
      ->capture_default_str();
  command.add_flag("--show-names", upgrade.show_names, "allow users' file names in the report");
}

}  // namespace

void add_try_upgrade(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<TrialSettings>(app, context, "try-upgrade", try_upgrade_on_cluster,
                                 "try a new version on a copy of the data, without an outage");
  add_upgrade_options(*command, options->upgrade);
  add_run_options(*command, *options, "read the nodes and print the plan, but change nothing");
  add_verbose_option(*command, options->output);
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

void add_gate(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<GateSettings>(
      app, context, "gate", gate_on_cluster, "decide whether an upgrade may start or continue");
  add_run_options(*command, *options, "compare the existing runs and run nothing");
  add_primary_option(*command, options->consent);
  add_scenarios_option(*command, options->scenarios);
  command->add_option("--scenario", options->wanted,
                      "names or files (default: those tagged nightly)");
  command->add_option("--repeat", options->repeats, "runs per scenario, before and after")
      ->check(CLI::Range(std::size_t{1}, kMaxGateRuns))
      ->capture_default_str();
  add_parsed(*command, "--tolerance", options->compare.tolerance, parse_tolerance,
             "acceptable slowdown: 10%, 2s, or the larger of both")
      ->default_str("10%,250ms");
  command->add_flag("--accept-scenario-changes", options->compare.accept_scenario_changes,
                    "compare although a scenario has changed since the runs before the upgrade");
  command->add_option("--to", options->to, "the version that you upgrade to, as for `check`");
  add_upgrade_options(*command, options->upgrade);
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

}  // namespace ernstfall::cli
