// fault_commands: the flags and help of the commands that inject faults, or undo them.
#include "harness/commands/assess/assess_suite.h"
#include "harness/commands/cli/options.h"
#include "harness/commands/gate/gate_run.h"
#include "harness/commands/night/night_run.h"
#include "harness/commands/run/heal_request.h"
#include "harness/commands/run/inject_fault.h"
#include "harness/commands/run/run_scenarios.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::cli {
namespace {

void add_run(const Commands& commands) {
  const auto [command, options] = commands.add<ScenariosRequest>(
      run_scenarios, {"run", "run scenarios and report what happened",
                      "kill-prod --cluster home.yaml --dry-run", kVerdict, Dirt::possible});
  command->add_option("scenarios", options->files,
                      "names (see `ernstfall list scenarios`) or files; `basics`: a power cut, a "
                      "partition, a full disk and a slow link");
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

void add_assess(const Commands& commands) {
  const auto [command, options] = commands.add<AssessRequest>(
      assess_cluster,
      {"assess", "show how far a cluster is from HA, by default without an outage",
       "--cluster home.yaml --yes",
       "0 ha, data-ha or backup-like, 1 unsafe, 2 unknown or only predicted", Dirt::possible});
  // Not "runs": newer versions of CLI11 confuse that with --runs.
  command->add_option("run", options->paths,
                      "run folders, or folders of runs, in place of a cluster");
  add_parsed(*command, "--target", options->target, parse_duration,
             "longest acceptable outage (default: each scenario's rto_max)");
  command->add_option(
      "--output", options->folder,
      "folder for the report and the runs of faults (default with a cluster: assessment)");
  command->add_flag("--verbose", options->output.verbose, "also print every fault and every rule");
  add_output_options(*command, options->output);
  add_run_options(*command, *options, "list the missing runs and what they would cost");
  add_scenarios_option(*command, options->scenarios);
  command->add_option("--scenario", options->wanted,
                      "faults to inject, by name or file; `basics`: as for `run`; `nightly`: those "
                      "of nightly runs; `all`: those that a class needs (default: none)");
}

void add_night(const Commands& commands) {
  const auto [command, options] = commands.add<NightSettings>(
      night_on_cluster,
      {"night", "rehearse, run the scenarios that are due and report what changed",
       "--cluster home.yaml --budget 60min --dry-run", kVerdict, Dirt::possible});
  add_run_options(*command, *options, "print what would run and what it would cost");
  add_primary_option(*command, options->consent);
  add_scenarios_option(*command, options->scenarios);
  add_parsed(*command, "--budget", options->budget.time, parse_duration,
             "time for each nightly run, such as 60min: rotates through all scenarios, least "
             "recently tested "
             "first, instead of those tagged nightly");
  add_parsed(*command, "--outage", options->budget.outage, parse_duration,
             "like --budget, but limits the total outage for each nightly run");
  command->add_option("--metrics", options->metrics,
                      "textfile folder of the Prometheus node exporter");
  command->add_flag("--on-twin", options->on_twin,
                    "run in a lab copy of the cluster, which itself is only read");
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

void add_gate(const Commands& commands) {
  const auto [command, options] = commands.add<GateSettings>(
      gate_on_cluster, {"gate", "test whether an upgrade may start or continue",
                        "--cluster home.yaml --image opencloudeu/opencloud:7.2.0 --yes",
                        "0 go ahead, 1 stop, 2 unknown", Dirt::possible});
  add_run_options(*command, *options, "judge what is known, and say what the tests would cost");
  add_primary_option(*command, options->consent);
  add_scenarios_option(*command, options->scenarios);
  command->add_option(
      "--scenario", options->wanted,
      "faults to inject, by name or file; `nightly`: those of nightly runs (default: none)");
  command->add_option("--repeat", options->repeats, "runs per scenario, before and after")
      ->check(CLI::Range(std::size_t{1}, kMaxGateRuns))
      ->capture_default_str();
  add_parsed(*command, "--tolerance", options->compare.tolerance, parse_tolerance,
             "acceptable slowdown: 10%, 2s, or the larger of both")
      ->default_str("10%,250ms");
  command->add_flag("--accept-scenario-changes", options->compare.accept_scenario_changes,
                    "compare although a scenario has changed since the runs before the upgrade");
  command->add_option("--to", options->to, "the version that you upgrade to, as for `check`");
  add_upgrade_options(*command, options->upgrade);
  add_verbose_option(*command, options->output);
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

void add_inject(const Commands& commands) {
  const auto [command, options] = commands.add<InjectRequest>(
      inject_fault,
      {"inject", "inject one fault and undo it, confirming both",
       "node.freeze --lab homelab --on prod --hold 20s",
       "0 confirmed and undone, 1 the service needed a repair, 2 not confirmed", Dirt::possible});
  command->add_option("fault", options->fault.fault, "see `ernstfall list faults`")->required();
  command->add_option("--on", options->fault.on, "node, or role:ROLE")->required();
  command->add_option("--with", options->fault.with, "fault parameter, NAME=VALUE; repeatable");
  command->add_option("--hold", options->fault.hold, "how long it lasts")->capture_default_str();
  add_run_options(*command, *options, "read the nodes and print every command, but change nothing");
  add_json_option(*command, options->output.json);
}

void add_heal(const Commands& commands) {
  const auto [command, options] = commands.add<HealRequest>(
      heal_and_report,
      {"heal", "undo what a run left behind, from its journal; or, with --cluster, without one",
       "runs/latest", "0 clean", Dirt::possible});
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

// Started by `ernstfall run`, not by people.
void add_keeper(const Commands& commands) {
  const auto [command, options] =
      commands.add<KeeperRequest>(run_keeper, {"keeper", "the supervisor of a run"});
  command->add_option("run", options->run, "run folder")->required();
  command->add_option("--timeout", options->timeout, "heal after this time without a heartbeat")
      ->required();
}

}  // namespace

void add_fault_commands(CLI::App& app, Context& context) {
  for (const auto add :
       {add_run, add_assess, add_night, add_gate, add_inject, add_heal, add_keeper})
    add({app, context, "Commands that inject faults, or undo them"});
}

}  // namespace ernstfall::cli
