// scenario_command: `ernstfall scenario new`: a few answers become a commented scenario file for a
// cluster.

#include "harness/commands/cli/options.h"
#include "harness/commands/setup/new_scenario.h"

namespace ernstfall::cli {

void add_scenario(CLI::App& app, Context& context) {
  CLI::App* scenario = app.add_subcommand("scenario", "write your own scenarios");
  scenario->require_subcommand(1);
  const auto [command, options] =
      add_command<NewScenario>(*scenario, context, "new", write_new_scenario,
                               "write a commented scenario file, asking for missing options");
  add_cluster_options(*command, options->cluster);
  command->add_option("--fault", options->fault.fault, "see `ernstfall list faults`");
  command->add_option("--on", options->fault.on, "node, or role:ROLE");
  command->add_option("--with", options->fault.with, "fault parameter, NAME=VALUE; repeatable");
  command->add_option("--hold", options->fault.hold, "how long the fault lasts (default: 30s)");
  command->add_option("--rto-max", options->allowed, "longest acceptable outage (default: 60s)");
  command->add_option("--title", options->title, "default: fault and node");
  command->add_option("--output", options->output, "default: scenarios/TITLE.yaml");
}

}  // namespace ernstfall::cli
