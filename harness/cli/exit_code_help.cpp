// exit_code_help: ends each command's --help with what its own exit codes mean.
#include <CLI/CLI.hpp>
#include <map>

#include "harness/cli/base/command.h"

namespace ernstfall::cli {

void add_exit_code_help(CLI::App& app, Context& /*context*/) {
  const std::string findings = "0 notices at most, 1 errors or warnings, 2 something is unknown";
  const std::string dirty = ",\n3 dirty: something may still be broken on a node";
  const std::string verdict = "0 passed, 1 expectation violated, 2 inconclusive" + dirty;
  const std::map<std::string, std::string> own{
      {"assess", "0 ha, data-ha or backup-like, 1 unsafe, 2 unknown" + dirty},
      {"check", findings},
      {"compare", "0 no regression, 1 regression, 2 not enough data"},
      {"gate", "0 go ahead, 1 stop, 2 unknown" + dirty},
      {"heal", "0 clean" + dirty},
      {"history", "0 complete, 2 truncated or damaged"},
      {"init", findings},
      {"inject", "0 confirmed and undone, 2 not confirmed" + dirty},
      {"limits", "0 room at every known limit, 1 one is tight, 2 a node was not read"},
      {"night", verdict},
      {"recheck", verdict},
      {"rehearse",
       "0 the standby could take over, 1 it could not or users noticed, 2 unknown" + dirty},
      {"run", verdict},
      {"try-upgrade", "0 go ahead, 1 stop or users noticed, 2 unknown" + dirty},
  };
  for (CLI::App* command : app.get_subcommands({})) {
    const auto codes = own.find(command->get_name());
    command->footer("Exit codes: " + (codes == own.end() ? "0 done" : codes->second) +
                    ".\nErrors: 64 wrong arguments or file, 69 unreachable or unfit, 70 internal.");
  }
}

}  // namespace ernstfall::cli
