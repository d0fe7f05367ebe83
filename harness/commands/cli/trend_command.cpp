// trend_command: `ernstfall trend`: how a cluster stands after all its nights.

#include "harness/commands/cli/options.h"
#include "harness/commands/results/show_trends.h"

namespace ernstfall::cli {

void add_trend(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<TrendRequest>(app, context, "trend", show_trends,
                                "show a cluster's results over time, and lasting changes");
  command->add_option("runs", options->runs, "folder of runs")->capture_default_str();
  command->add_option("--name", options->name, "only this cluster");
  add_output_options(*command, options->output);
}

}  // namespace ernstfall::cli
