// heal_command: `ernstfall heal [RUN]`: finishes the undo of a run after any crash.
#include "harness/commands/cli/options.h"
#include "harness/commands/run/heal_request.h"

namespace ernstfall::cli {

void add_heal(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<HealRequest>(
      app, context, "heal", heal_and_report,
      "undo what a run left behind, from its journal; or, with --cluster, without one");
  command->add_option("run", options->run, "run folder")->capture_default_str();
  add_cluster_options(*command, options->cluster);
  command->get_option("--cluster")->description("cluster file");
  command
      ->add_option("--runs", options->runs,
                   "with --cluster: folder of runs whose faults are marked undone once the cluster "
                   "is proven clean")
      ->capture_default_str();
  command
      ->add_option("--accept", options->accept,
                   "accept what still differs from before the run, and record this reason")
      ->type_name("REASON");
  command->add_flag("--json", options->json, "print one JSON document");
}

}  // namespace ernstfall::cli
