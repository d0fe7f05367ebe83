// command: how a subcommand joins the program. Each has a file here that exports one
// add_NAME(app, context), which declares its options and sets a callback. main() lists them.
#pragma once

#include <initializer_list>
#include <string>
#include <vector>

#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/cluster_option.h"
#include "harness/foundation/core/exit_code.h"
#include "harness/foundation/core/installed.h"  // as_usable_here(): for every text that is printed

namespace CLI {
class App;
}

namespace ernstfall::cli {

struct Context {
  // What stood behind "--", as it was typed: CLI11 would take a word like "[ -e x ]" for a list.
  std::vector<std::string> words;
  ExitCode exit_code = ExitCode::pass;  // set by the callback
};

// The program with these subcommands; returns its exit code.
using AddCommand = void (*)(CLI::App& app, Context& context);
int run_program(int argc, char** argv, std::initializer_list<AddCommand> commands);

// "ernstfall: where: what" on stderr, several lines kept; sets the exit code from the error.
void report_error(Context& context, const Error& error);

void add_cluster_options(CLI::App& command, ClusterOption& option);
void add_consent_options(CLI::App& command, Consent& consent);

void add_lab(CLI::App& app, Context& context);          // lab_command.cpp
bool passes_a_command_on(int argc, char** argv);        // lab ssh, lab exec
void add_check(CLI::App& app, Context& context);        // check_command.cpp
void add_init(CLI::App& app, Context& context);         // init_command.cpp
void add_validate(CLI::App& app, Context& context);     // validate_command.cpp: validate, schema
void add_list(CLI::App& app, Context& context);         // list_command.cpp
void add_scenario(CLI::App& app, Context& context);     // scenario_command.cpp
void add_try_upgrade(CLI::App& app, Context& context);  // gate_command.cpp
void add_rehearse(CLI::App& app, Context& context);     // run_command.cpp
void add_run(CLI::App& app, Context& context);          // run_command.cpp
void add_heal(CLI::App& app, Context& context);         // heal_command.cpp
void add_inject(CLI::App& app, Context& context);       // inject_command.cpp
void add_report(CLI::App& app, Context& context);       // report_command.cpp: report, recheck
void add_compare(CLI::App& app, Context& context);      // compare_command.cpp
void add_assess(CLI::App& app, Context& context);       // assess_command.cpp
void add_plan(CLI::App& app, Context& context);         // plan_command.cpp
void add_night(CLI::App& app, Context& context);        // night_command.cpp
void add_accept(CLI::App& app, Context& context);       // accept_command.cpp
void add_limits(CLI::App& app, Context& context);       // limits_command.cpp
void add_gate(CLI::App& app, Context& context);         // gate_command.cpp
void add_notify(CLI::App& app, Context& context);       // notify_command.cpp
void add_trend(CLI::App& app, Context& context);        // trend_command.cpp
void add_history(CLI::App& app,
                 Context& context);  // history_command.cpp: a run's history as JSON lines
void add_keeper(CLI::App& app, Context& context);  // keeper_command.cpp: the local dead-man

void add_command_help(CLI::App& app, Context& context);  // after all commands
void add_help_examples(CLI::App& app);
void use_plain_help(CLI::App& app);

}  // namespace ernstfall::cli
