// assess_command: `ernstfall assess RUNS...`: the class of the cluster, rule by rule; with a
// cluster it makes the runs first.

#include "harness/commands/assess/assess_suite.h"
#include "harness/commands/cli/options.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::cli {

void add_assess(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<AssessRequest>(
      app, context, "assess", assess_cluster, "classify a cluster from its runs, rule by rule");
  // Not "runs": newer versions of CLI11 confuse that with --runs.
  command->add_option(
      "run", options->paths,
      "run folders, or folders of runs; with --cluster or --lab, the missing runs are made");
  add_parsed(*command, "--target", options->target, parse_duration,
             "longest acceptable outage (default: each scenario's rto_max)");
  command->add_option(
      "--output", options->folder,
      "folder for the report files and new runs (default with a cluster: assessment)");
  add_output_options(*command, options->output);
  add_run_options(*command, *options, "list the missing runs and how long they take");
  add_scenarios_option(*command, options->scenarios);
}

}  // namespace ernstfall::cli
