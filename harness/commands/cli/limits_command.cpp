// limits_command: `ernstfall limits`: where the cluster breaks, and how far away that is.

#include "harness/commands/cli/options.h"
#include "harness/commands/limits/limits_measure.h"

namespace ernstfall::cli {

void add_limits(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<LimitsRequest>(
      app, context, "limits", show_limits,
      "show each resource's headroom, and judge your alerts (only --measure injects faults)");
  add_run_options(*command, *options, "with --measure: only list what is missing, and its impact");
  add_primary_option(*command, options->consent);
  CLI::Option* measure = command->add_flag(
      "--measure", options->measure,
      "run the searches that are missing, on a staging copy; the same command resumes");
  command
      ->add_flag("--in-place", options->in_place,
                 "measure on the cluster itself, with faults; --lab implies it")
      ->needs(measure);
  command->add_option("--only", options->only, "measure only these scenarios")->needs(measure);
  add_scenarios_option(*command, options->scenarios);
  command->add_flag("--all", options->output.all, "list every resource, not only the tightest");
  add_output_options(*command, options->output);
}

}  // namespace ernstfall::cli
