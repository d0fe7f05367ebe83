// accept_command: `ernstfall accept RUN...` prints what to put into the cluster file, so that only
// worse is news. The file is its owner's, and is never written.

#include "harness/commands/cli/options.h"
#include "harness/commands/results/accept_runs.h"

namespace ernstfall::cli {

void add_accept(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<AcceptRequest>(app, context, "accept", print_acceptances,
                                 "print a cluster file entry that accepts a known outcome");
  command->add_option("runs", options->runs, "run folders; the worst run of each scenario counts")
      ->required();
  command->add_option("--reason", options->reason, "why it is acceptable (default: what happened)");
  command->add_option("--until", options->until,
                      "day on which this expires (default: in six months)");
}

}  // namespace ernstfall::cli
