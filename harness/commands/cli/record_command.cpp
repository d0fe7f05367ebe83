// record_command: `ernstfall record SCENARIO`: a run on a lab, without its report. It is hidden, and
// kept for scripts that were written against the quick start of earlier releases.
#include "harness/commands/cli/options.h"
#include "harness/commands/run/record_run.h"

namespace ernstfall::cli {

void add_record(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<RecordRequest>(
      app, context, "record", record_run, "run a scenario on the lab, without a report of it");
  command->group("");
  command->add_option("scenario", options->scenario, "scenario file")->required();
  command->add_option("--lab", options->cluster.lab, "a running lab, by name (default: homelab)");
  command->add_option("--runs", options->runs, "folder for run folders")->capture_default_str();
}

}  // namespace ernstfall::cli
