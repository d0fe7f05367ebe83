// record_command: `recorder record SCENARIO`: a run on the lab whose report the whole program writes.
#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <memory>

#include "harness/cli/base/command.h"
#include "harness/launch/cluster_option.h"
#include "harness/launch/console_progress.h"
#include "harness/launch/scenario_check.h"
#include "harness/launch/signals.h"
#include "harness/run/run_folder.h"

namespace ernstfall::cli {
namespace {

struct RecordArguments {
  std::string scenario;
  std::string lab;
  std::string runs = "runs";
};

Result<ExitCode> record(const RecordArguments& arguments) {
  ERNSTFALL_TRY(const Scenario any, read_scenario(arguments.scenario));
  ERNSTFALL_TRY(const Cluster cluster, open_cluster({.file = {}, .lab = arguments.lab}));
  ERNSTFALL_TRY(const Scenario scenario, scenario_for(any, cluster));
  const RunOptions options = run_options(arguments.runs);
  const auto progress = make_console_progress();
  ERNSTFALL_CHECK(run_scenario(cluster, scenario, options, *progress, stop_on_signals()));
  return find_unhealed_run(options.runs_root, cluster.name).empty() ? ExitCode::pass
                                                                    : ExitCode::dirty;
}

}  // namespace

void add_record(CLI::App& app, Context& context) {
  auto arguments = std::make_shared<RecordArguments>();
  CLI::App* command =
      app.add_subcommand("record", "run a scenario on the lab, without a report of it");
  command->add_option("scenario", arguments->scenario, "scenario file")->required();
  command->add_option("--lab", arguments->lab, "a running lab, by name (default: homelab)");
  command->add_option("--runs", arguments->runs, "folder for run folders")->capture_default_str();
  command->callback([arguments, &context] {
    const auto code = record(*arguments);
    if (!code) return report_error(context, code.error());
    context.exit_code = *code;
  });
}

}  // namespace ernstfall::cli
