// command_help: groups the commands in --help by purpose, and ends the help of each with its exit codes.
#include <CLI/CLI.hpp>
#include <array>

#include "harness/commands/cli/command.h"

namespace ernstfall::cli {
namespace {

constexpr const char* kSetUp = "Commands to set up";
constexpr const char* kAsk = "Commands that answer without an outage";
constexpr const char* kBreak = "Commands that inject faults, or undo them";
constexpr const char* kRead = "Commands to read results";
constexpr const char* kLab = "Commands for a lab on this machine";

constexpr const char* kDone = "0 done";
constexpr const char* kFindings = "0 notices at most, 1 errors or warnings, 2 something is unknown";
constexpr const char* kVerdict = "0 passed, 1 expectation violated, 2 inconclusive";

enum class Dirt { impossible, possible };
struct CommandHelp {
  const char* name;
  const char* group;
  const char* exit_codes;
  Dirt dirt = Dirt::impossible;
};

constexpr std::array<CommandHelp, 24> kCommandHelp{{
    {"init", kSetUp, kFindings},
    {"check", kSetUp, kFindings},
    {"list", kSetUp, kDone},
    {"scenario", kSetUp, kDone},
    {"validate", kSetUp, "0 every file is valid"},
    {"schema", kSetUp, kDone},
    {"notify", kSetUp, "0 every notification was delivered"},
    {"rehearse", kAsk, "0 the standby could take over, 1 it could not or users noticed, 2 unknown",
     Dirt::possible},
    {"limits", kAsk,
     "0 room at every known limit, 1 one is tight, 2 a node or a value was not read.\n"
     "With --measure: 0 all measured, 1 even the mildest level broke, 2 no clear result",
     Dirt::possible},
    {"try-upgrade", kAsk, "0 go ahead, 1 stop or users noticed, 2 unknown", Dirt::possible},
    {"plan", kAsk,
     "0 the staging copy is ha (with --only: no change does harm), 1 it is not, or a change does "
     "harm,\n"
     "2 unknown, or a change failed"},
    {"run", kBreak, kVerdict, Dirt::possible},
    {"assess", kBreak, "0 ha, data-ha or backup-like, 1 unsafe, 2 unknown", Dirt::possible},
    {"night", kBreak, kVerdict, Dirt::possible},
    {"gate", kBreak, "0 go ahead, 1 stop, 2 unknown", Dirt::possible},
    {"inject", kBreak, "0 confirmed and undone, 1 the service needed a repair, 2 not confirmed",
     Dirt::possible},
    {"heal", kBreak, "0 clean", Dirt::possible},
    {"report", kRead, "0 done, whatever the runs showed"},
    {"recheck", kRead, kVerdict, Dirt::possible},
    {"compare", kRead, "0 no regression, 1 regression, 2 not enough data"},
    {"trend", kRead, "0 done, whatever the runs showed"},
    {"accept", kRead, kDone},
    {"history", kRead, "0 complete, 2 truncated or damaged"},
    {"lab", kLab, "0 done; `lab ssh` and `lab exec` return that of their command"},
}};

}  // namespace

// A command that is missing here gets no exit codes rather than wrong ones, and a test fails.
void add_command_help(CLI::App& app, Context& /*context*/) {
  for (const CommandHelp& help : kCommandHelp)
    app.get_subcommand(help.name)
        ->group(help.group)
        ->footer(std::string("Exit codes: ") + help.exit_codes +
                 (help.dirt == Dirt::possible
                      ? ",\n3 dirty: something may still be broken on a node"
                      : "") +
                 ".\nErrors: 64 wrong arguments or file, 69 cluster unreachable, busy or "
                 "unhealthy,\n70 internal.");
  add_help_examples(app);
  use_plain_help(app);
}

}  // namespace ernstfall::cli
