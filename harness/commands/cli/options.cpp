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

void add_language_option(CLI::App& command, Language& language) {
  add_parsed(command, "--lang", language, parse_language, "language: en or de")->default_str("en");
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
  add_consent_options(command, request.consent);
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

}  // namespace ernstfall::cli
