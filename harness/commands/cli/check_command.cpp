// check_command: `ernstfall check`: what is wrong with a cluster before anything breaks. Only reads.

#include "harness/commands/check/check_cluster.h"
#include "harness/commands/cli/options.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::cli {

void add_check(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<CheckRequest>(
      app, context, "check", check_and_print,
      "find dangerous settings, and say what to do in an outage (read-only)");
  add_cluster_options(*command, options->cluster);
  command
      ->add_option("--for", options->purpose,
                   "upgrade: only check whether it is safe to upgrade now")
      ->check(CLI::IsMember({"upgrade"}));
  command->add_option("--to", options->to,
                      "the version that you upgrade to: k3s=v1.32.5, opencloud=7.2");
  add_parsed(*command, "--wait", options->wait, parse_duration,
             "retry until all is well, for up to: 1h");
  command->add_option("--rule", options->rules, "only these rules (see `ernstfall list lint`)");
  command
      ->add_option("--runs", options->runs,
                   "folder of runs, to show the measured harm beside a warning")
      ->capture_default_str()
      ->check(CLI::ExistingDirectory);
  command->add_flag("--all", options->output.all, "also list the rules that passed");
  add_output_options(*command, options->output);
}

}  // namespace ernstfall::cli
