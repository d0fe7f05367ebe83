// run_command: `ernstfall run SCENARIO...`: runs scenarios one after the other and reports each.

#include "harness/commands/cli/options.h"
#include "harness/commands/run/run_scenarios.h"

namespace ernstfall::cli {

void add_run(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<ScenariosRequest>(
      app, context, "run", run_scenarios, "run scenarios and report what happened");
  command->add_option("scenarios", options->files,
                      "names (see `ernstfall list scenarios`) or files");
  add_run_options(*command, *options, "read the nodes and print every command, but change nothing");
  add_primary_option(*command, options->consent);
  command->add_option("--seed", options->seed,
                      "seed for load, targets and soaks (default: random)");
  command->add_option("--repeat", options->repeat,
                      "runs per scenario: 10, or 5..20 to stop as soon as the result is clear");
  command->add_option("--resume", options->resume,
                      "continue a stopped suite (repeats or threshold)");
  add_verbose_option(*command, options->output);
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

void add_rehearse(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<ScenariosRequest>(app, context, "rehearse", run_scenarios,
                                    "prove that the standby could take over, without an outage");
  options->files = {"rehearsal"};
  add_run_options(*command, *options, "read the nodes and print the plan, but change nothing");
  command->add_flag(
      "--compare-all", options->rehearsal.compare_all,
      "compare every block in use on both disks; only `guards.windows` ends it early");
  command->add_flag("--power-cut", options->cuts_power_on_copy,
                    "also measure on a copy what a power cut would lose, as a nightly run does");
  add_verbose_option(*command, options->output);
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

}  // namespace ernstfall::cli
