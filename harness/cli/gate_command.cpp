// gate_command: `ernstfall gate`: before an upgrade whether there is enough to compare with, after it whether the
// cluster is as good as before.

#include "harness/cli/options.h"
#include "harness/workflows/gate_run.h"

namespace ernstfall::cli {

void add_gate(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<GateSettings>(
      app, context, "gate", gate_on_cluster, "decide whether an upgrade may start or continue");
  add_run_options(*command, *options, "compare the existing runs and run nothing");
  add_scenarios_option(*command, options->scenarios);
  command->add_option("--scenario", options->wanted,
                      "names or files (default: those tagged nightly)");
  command->add_option("--repeat", options->repeats, "runs per scenario, before and after")
      ->check(CLI::Range(std::size_t{1}, kMaxGateRuns))
      ->capture_default_str();
  add_parsed(*command, "--tolerance", options->compare.tolerance, parse_tolerance,
             "acceptable slowdown: 10%, 2s, or the larger of both")
      ->default_str("10%,250ms");
  command->add_flag("--accept-scenario-changes", options->compare.accept_scenario_changes,
                    "compare although a scenario has changed since the runs before the upgrade");
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

}  // namespace ernstfall::cli
