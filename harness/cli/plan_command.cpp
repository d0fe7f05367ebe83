// plan_command: `ernstfall plan`: which steps lead to `ha`, which of them are in place, and their
// files. The real cluster is only read.
#include "harness/cli/options.h"
#include "harness/core/units.h"
#include "harness/workflows/plan/plan.h"

namespace ernstfall::cli {

void add_plan(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<PlanRequest>(app, context, "plan", plan_cluster,
                               "the steps to HA, each measured on a twin; only reads the nodes");
  add_cluster_options(*command, options->cluster);
  command->add_flag("--dry-run", options->dry_run,
                    "list the steps and write their files at once, unproven");
  command->add_flag("--small", options->small,
                    "give the twin a small volume: quicker, but its resyncs are too short");
  command->add_option("--output", options->folder, "folder for the page, the files and the runs")
      ->capture_default_str();
  add_parsed(*command, "--target", options->target, parse_duration, "longest acceptable outage")
      ->default_str(duration_literal(options->target));
  command->add_option("--without", options->without, "remedies to leave out")->delimiter(',');
  command
      ->add_option("--only", options->only,
                   "only these remedies and what they need, without whole assessments")
      ->delimiter(',');
  command->add_option("--set", options->set, "NAME=VALUE: a variable of the scripts");
  command->add_option("--remedies", options->remedies, "folder with further remedies");
  command->add_option("--runs", options->runs,
                      "a further folder of runs, whose faults are not counted as real ones");
  add_scenarios_option(*command, options->scenarios);
  add_output_options(*command, options->output);
}

}  // namespace ernstfall::cli
