// command: the parts of the program. A subcommand is declared in the file of its group; see options.h.
#pragma once

#include <string>
#include <vector>

#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/cluster_option.h"
#include "harness/foundation/core/exit_code.h"
#include "harness/foundation/core/installed.h"  // as_usable_here(): for every text that is printed

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace ernstfall::cli {

struct Context {
  // What stood behind "--", as it was typed: CLI11 would take a word like "[ -e x ]" for a list.
  std::vector<std::string> words;
  ExitCode exit_code = ExitCode::pass;  // set by the callback
};

// Returns the exit code.
int run_program(int argc, char** argv);

// "ernstfall: where: what" on stderr, several lines kept; sets the exit code from the error.
void report_error(Context& context, const Error& error);

// In the order of --help.
void add_setup_commands(CLI::App& app, Context& context);
void add_asking_commands(CLI::App& app, Context& context);
void add_fault_commands(CLI::App& app, Context& context);
void add_result_commands(CLI::App& app, Context& context);
void add_lab_commands(CLI::App& app, Context& context);
bool passes_a_command_on(int argc, char** argv);  // lab ssh, lab exec

void use_plain_help(CLI::App& app);                              // after all commands
std::vector<std::string> choices_of(const CLI::Option& option);  // none: it takes any word
// Names the word that CLI11 has refused, and what was meant. Empty: CLI11's own message will do.
std::string explain_usage(const CLI::App& program, int argc, const char* const* argv);

}  // namespace ernstfall::cli
