// keeper_command: `ernstfall keeper RUN`: the local dead-man; started by `ernstfall run`, not by
// people.
#include "harness/commands/cli/options.h"
#include "harness/commands/run/heal_request.h"

namespace ernstfall::cli {

void add_keeper(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<KeeperRequest>(app, context, "keeper", run_keeper, "the supervisor of a run");
  command->group("");
  command->add_option("run", options->run, "run folder")->required();
  command->add_option("--timeout", options->timeout, "heal after this time without a heartbeat")
      ->required();
}

}  // namespace ernstfall::cli
