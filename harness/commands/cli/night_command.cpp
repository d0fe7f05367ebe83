// night_command: `ernstfall night`: what is due, without anybody watching.

#include "harness/commands/cli/options.h"
#include "harness/commands/night/night_run.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::cli {

void add_night(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<NightSettings>(
      app, context, "night", night_on_cluster,
      "rehearse, run the scenarios that are due and report what changed");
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

}  // namespace ernstfall::cli
