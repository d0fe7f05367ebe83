// options: each shared option is worded once.
#include "harness/commands/cli/options.h"

#include "harness/foundation/core/units.h"

namespace ernstfall::cli {

bool takes_default_cluster(const CLI::App& command) {
  const std::string& name = command.get_name();
  if (name == "assess") return command.count("run") == 0;
  if (name == "run") return command.count("--resume") == 0;
  return name != "heal" && name != "validate";
}

CLI::App* Commands::declare(const Help& help) const {
  CLI::App* command = parent.add_subcommand(help.name, help.summary);
  if (help.example == nullptr) return command->group("")->footer("");
  const std::string above = parent.get_parent() != nullptr ? parent.get_name() + " " : "";
  std::string footer =
      fmt::format("Example:\n  ernstfall {}{} {}\n\n", above, help.name, help.example);
  if (help.exit_codes != nullptr)
    footer += fmt::format(
        "Exit codes: {}{}.\nErrors: 64 wrong arguments or file, 69 cluster unreachable, busy or "
        "unhealthy,\n70 internal.",
        help.exit_codes,
        help.dirt == Dirt::possible ? ",\n3 dirty: something may still be broken on a node" : "");
  return command->group(group)->footer(footer);
}

Commands Commands::add_parent(const Help& help) const {
  return {*declare(help)->require_subcommand(1), context, parent.get_group()};
}

void add_cluster_options(CLI::App& command, ClusterOption& option) {
  auto* file =
      command.add_option("--cluster", option.file, "cluster file (default: $ERNSTFALL_CLUSTER)");
  command.add_option("--lab", option.lab, "a running lab, by name (default: homelab)")
      ->excludes(file);
}

void add_language_option(CLI::App& command, Language& language) {
  add_parsed(command, "--lang", language, parse_language,
             "language: en or de (default: the cluster file's, or en)");
}

bool lacks_language(const CLI::App& command) {
  const CLI::Option* const option = command.get_option_no_throw("--lang");
  return option != nullptr && option->empty();
}

void add_json_option(CLI::App& command, bool& json) {
  command.add_flag("--json", json, "print one JSON document");
}

void add_verbose_option(CLI::App& command, Output& output) {
  command.add_flag("--verbose", output.verbose,
                   "also print the timeline, every check and every suggestion");
}

void add_output_options(CLI::App& command, Output& output) {
  add_language_option(command, output.language);
  add_json_option(command, output.json);
  command.add_option("--format", output.format, "print the report in this format")
      ->check(CLI::IsMember({"console", "json", "md", "html"}));
}

void add_run_options(CLI::App& command, RunRequest& request, const char* dry_run_help) {
  add_cluster_options(command, request.cluster);
  command.add_option("--runs", request.runs, "folder of runs")->capture_default_str();
  command.add_flag("--dry-run", request.dry_run, dry_run_help);
  add_parsed(command, "--dead-man", request.dead_man, parse_dead_man,
             "nodes undo a fault by themselves after this long without a heartbeat")
      ->default_str(duration_literal(request.dead_man));
  command.add_flag("--yes", request.consent.yes,
                   "run even if the cluster is not marked disposable");
  command.add_option("--i-know-what-i-do", request.consent.destroy,
                     "name of the cluster: allow faults that may destroy its data");
}

void add_primary_option(CLI::App& command, Consent& consent) {
  command
      .add_option("--primary", consent.primary,
                  "after a failover: agree that faults take this node for the Primary")
      ->type_name("NODE");
}

void add_scenarios_option(CLI::App& command, std::string& folder) {
  command.add_option("--scenarios", folder,
                     "take only this folder's scenarios, not the shipped ones or those in "
                     "home/scenarios next to home.yaml or ./scenarios");
}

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
  command.add_option("--cuts", upgrade.cuts, "power cuts that the new version has to survive")
      ->default_str("20");
  command.add_option("--room", upgrade.room, "memory for changes to the copy")->default_str("1GiB");
  command.add_flag("--all-users", upgrade.all_users,
                   "log in to the copy as every OpenCloud user, and compare their files");
  command.add_option("--admin", upgrade.admin, "an OpenCloud user who may list the others")
      ->capture_default_str();
  command.add_flag("--show-names", upgrade.show_names, "allow users' file names in the report");
}

}  // namespace ernstfall::cli
