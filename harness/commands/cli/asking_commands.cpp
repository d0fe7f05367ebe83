// asking_commands: the flags and help of the commands that answer without an outage.
#include "harness/commands/cli/options.h"
#include "harness/commands/gate/gate_run.h"
#include "harness/commands/limits/limits_measure.h"
#include "harness/commands/plan/plan.h"
#include "harness/commands/plan/proof.h"
#include "harness/commands/run/run_scenarios.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::cli {
namespace {

void add_rehearse(const Commands& commands) {
  const auto [command, options] = commands.add<ScenariosRequest>(
      run_scenarios, {"rehearse", "prove that the standby could take over, without an outage",
                      "--cluster home.yaml --yes",
                      "0 the standby could take over, 1 it could not or users noticed, 2 unknown",
                      Dirt::possible});
  options->files = {"rehearsal"};
  options->only_rehearses = true;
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

void add_limits(const Commands& commands) {
  const auto [command, options] = commands.add<LimitsRequest>(
      show_limits,
      {"limits",
       "show each resource's headroom, and judge your alerts (only --measure injects faults)",
       "--cluster home.yaml",
       "0 room at every known limit, 1 one is tight, 2 a node or a value was not read.\n"
       "With --measure: 0 all measured, 1 even the mildest level broke, 2 no clear result",
       Dirt::possible});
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

void add_try_upgrade(const Commands& commands) {
  const auto [command, options] = commands.add<GateSettings>(
      try_upgrade_on_cluster,
      {"try-upgrade", "the part of `gate` that checks, and tries a new version on a copy",
       "--cluster home.yaml --image opencloudeu/opencloud:7.2.0 --yes",
       "0 go ahead, 1 stop or users noticed, 2 unknown", Dirt::possible});
  add_upgrade_options(*command, options->upgrade);
  add_run_options(*command, *options, "read the nodes and print the plan, but change nothing");
  add_verbose_option(*command, options->output);
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

// Called by a plan's step.sh, not by people.
void add_prove_step(const Commands& commands) {
  const auto [command, options] =
      commands.add<ProofRequest>(prove_step, {"prove-step", "the proof of a change"});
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

void add_plan(const Commands& commands) {
  const auto [command, options] = commands.add<PlanRequest>(
      plan_cluster,
      {"plan", "the changes to HA, each measured on a staging copy; only reads the nodes",
       "--cluster home.yaml --dry-run",
       "0 the staging copy is ha (with --only: no change does harm), 1 it is not, or a change does "
       "harm,\n"
       "2 unknown, or a change failed"});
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

}  // namespace

void add_asking_commands(CLI::App& app, Context& context) {
  for (const auto add : {add_rehearse, add_limits, add_try_upgrade, add_prove_step, add_plan})
    add({app, context, "Commands that answer without an outage"});
}

}  // namespace ernstfall::cli
