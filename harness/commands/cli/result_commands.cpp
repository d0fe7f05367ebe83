// result_commands: the flags and help of the commands that read stored runs.
#include "harness/commands/cli/options.h"
#include "harness/commands/results/accept_runs.h"
#include "harness/commands/results/compare_folders.h"
#include "harness/commands/results/report_again.h"
#include "harness/commands/results/show_trends.h"

namespace ernstfall::cli {
namespace {

void add_report(const Commands& commands) {
  const auto [command, options] = commands.add<ReportRequest>(
      report_again,
      {"report", "rebuild the report of a run or suite, or the status page of several",
       "runs/latest --verbose", "0 done, whatever the runs showed"});
  command
      ->add_option("run", options->runs,
                   "a run or suite; for a status page, several runs or their folder")
      ->capture_default_str();
  command
      ->add_option("--format", options->output.format, "print this format instead of writing files")
      ->check(CLI::IsMember({"console", "json", "md", "html", "junit"}));
  command
      ->add_flag_callback(
          "--json", [request = options] { request->output.format = "json"; },
          "the same as --format json")
      ->excludes("--format");
  add_verbose_option(*command, options->output);
  add_language_option(*command, options->output.language);
  command->add_option("--output", options->folder,
                      "folder for that page (default: the folder of runs; if several, overview)");

  const auto [again, what] = commands.add<RecheckRequest>(
      recheck_run, {"recheck", "recompute a run's result and compare it with the stored one",
                    "runs/latest", kVerdict, Dirt::possible});
  again->add_option("run", what->run, "run folder")->capture_default_str();
  add_json_option(*again, what->json);
}

void add_compare(const Commands& commands) {
  const auto [command, options] = commands.add<CompareRequest>(
      compare_folders, {"compare", "test a candidate's runs for regressions against a base",
                        "runs/before runs/after --tolerance 10%",
                        "0 no regression, 1 regression, 2 not enough data"});
  command->add_option("sides", options->sides,
                      "BASE CANDIDATE: each a run, a folder of runs or a suite");
  command->add_option("--base", options->base, "more runs for the base");
  command->add_option("--candidate", options->candidate, "more runs for the candidate");
  add_parsed(*command, "--tolerance", options->settings.tolerance, parse_tolerance,
             "acceptable slowdown: 10%, 2s, or the larger of both")
      ->default_str("10%,250ms");
  add_parsed(*command, "--rule-out", options->settings.rule_out, parse_tolerance,
             "slowdown that \"no regression\" rules out (default: three times the tolerance)");
  command
      ->add_option("--lost-tolerance", options->settings.lost_tolerance,
                   "acknowledged writes that a run may lose")
      ->check(CLI::Range(std::uint64_t{0}, std::uint64_t{1'000'000'000}))
      ->capture_default_str();
  command->add_flag("--accept-scenario-changes", options->settings.accept_scenario_changes,
                    "compare even if the scenarios differ");
  add_output_options(*command, options->output);
}

void add_trend(const Commands& commands) {
  const auto [command, options] = commands.add<TrendRequest>(
      show_trends, {"trend", "show how a cluster stands: class, risks, faults and trend",
                    "runs --name home", "0 done, whatever the runs showed"});
  command->add_option("runs", options->runs, "folder of runs")->capture_default_str();
  command->add_option("--name", options->name, "only this cluster");
  add_output_options(*command, options->output);
}

void add_accept(const Commands& commands) {
  const auto [command, options] = commands.add<AcceptRequest>(
      print_acceptances, {"accept", "print a cluster file entry that accepts a known outcome",
                          "runs/latest --reason 'no failover yet'", kDone});
  command->add_option("runs", options->runs, "run folders; the worst run of each scenario counts")
      ->required();
  command->add_option("--reason", options->reason, "why it is acceptable (default: what happened)");
  command->add_option("--until", options->until,
                      "day on which this expires (default: in six months)");
}

}  // namespace

void add_result_commands(CLI::App& app, Context& context) {
  for (const auto add : {add_report, add_compare, add_trend, add_accept, add_history})
    add({app, context, "Commands to read results"});
}

}  // namespace ernstfall::cli
