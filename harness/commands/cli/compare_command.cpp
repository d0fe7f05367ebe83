// compare_command: `ernstfall compare BASE CANDIDATE`: is the candidate at least as good as the
// base? The gate before an upgrade.

#include "harness/commands/cli/options.h"
#include "harness/commands/results/compare_folders.h"

namespace ernstfall::cli {

void add_compare(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<CompareRequest>(app, context, "compare", compare_folders,
                                  "test a candidate's runs for regressions against a base");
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

}  // namespace ernstfall::cli
