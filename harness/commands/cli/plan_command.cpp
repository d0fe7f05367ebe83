// plan_command: `ernstfall plan`: which steps lead to `ha`, which of them are in place, and their
// files. The real cluster is only read.
#include "harness/commands/cli/options.h"
#include "harness/commands/plan/plan.h"
#include "harness/commands/plan/proof.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::cli {
namespace {

// Called by a plan's step.sh, not by people.
void add_prove_step(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<ProofRequest>(app, context, "prove-step", prove_step, "the proof of a change");
  command->group("");
  add_cluster_options(*command, options->cluster);
  command
      ->add_option("moment", options->moment, "before the change, after it, or after its rollback")
      ->required()
      ->check(CLI::IsMember({"before", "after", "back"}));
  command->add_option("file", options->file, "what was found before the change")->required();
  command->add_option("--entry", options->entries, "an address that may serve users");
  command->add_option("--new-entry", options->new_entries, "one that has to after the change");
  command->add_option("--opens", options->opens, "NODE:PORT that the change may open");
  command->add_option("--port", options->service_port, "the service's port")->required();
  add_parsed(*command, "--within", options->within, parse_duration,
             "how long to wait for the service");
}

}  // namespace

void add_plan(CLI::App& app, Context& context) {
  add_prove_step(app, context);
  const auto [command, options] = add_command<PlanRequest>(
      app, context, "plan", plan_cluster,
      "the changes to HA, each measured on a staging copy; only reads the nodes");
  add_cluster_options(*command, options->cluster);
  command->add_flag("--dry-run", options->dry_run,
                    "list the changes and write their files at once, unproven");
  command->add_flag("--small", options->small,
                    "give the staging copy a small volume: quicker, but its resyncs are too short");
  command->add_option("--output", options->folder, "folder for the page, the files and the runs")
      ->capture_default_str();
  add_parsed(*command, "--target", options->target, parse_duration, "longest acceptable outage")
      ->default_str(duration_literal(options->target));
  command->add_option("--without", options->without, "changes to leave out")->delimiter(',');
  command
      ->add_option("--only", options->only,
                   "only these changes and what they need, without whole assessments")
      ->delimiter(',');
  command->add_option("--set", options->set, "NAME=VALUE: a variable of the scripts");
  command->add_option("--remedies", options->remedies,
                      "folder with further changes, each as a remedy file");
  command->add_option("--runs", options->runs,
                      "a further folder of runs, whose faults are not counted as real ones");
  add_scenarios_option(*command, options->scenarios);
  add_output_options(*command, options->output);
}

}  // namespace ernstfall::cli
