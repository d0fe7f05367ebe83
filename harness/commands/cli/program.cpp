// program: the command line; maps every outcome to an exit code.
#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <string_view>

#include "harness/commands/cli/command.h"
#include "harness/commands/launch/output_guard.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/launch/trace_option.h"
#include "harness/foundation/core/text.h"

namespace ernstfall::cli {

void report_error(Context& context, const Error& error) {
  for (const std::string& line : split(to_string(error), '\n'))
    fmt::print(stderr, "ernstfall: {}\n", as_usable_here(line));
  context.exit_code = exit_code_for(error);
}

namespace {

constexpr const char* kFooter = R"(
Exit codes: 0 pass, 1 expectation violated, 2 inconclusive, 3 DIRTY (something may still be broken on a
node), 64 usage, 69 cluster or lab unreachable or not fit, 70 internal error, over 128 stopped by a
signal, after healing.

Examples:
  ernstfall help run
  ernstfall lab up
  ernstfall run kill-prod --lab homelab
  ernstfall run kill-prod --cluster my-cluster.yaml --dry-run
  ernstfall heal runs/latest
  ernstfall compare runs/before runs/after --tolerance 10%
  ernstfall assess --cluster my-cluster.yaml --yes)";

// depmod, mkfs.ext4, nft and others lie where an ordinary user's PATH does not look. Every program
// and script that is started from here finds them by this.
void look_for_system_programs() {
  const char* const path = std::getenv("PATH");
  std::string folders = path != nullptr && *path != '\0' ? path : "/usr/local/bin:/usr/bin:/bin";
  for (const std::string folder : {"/usr/local/sbin", "/usr/sbin", "/sbin"})
    if ((":" + folders + ":").find(":" + folder + ":") == std::string::npos)
      folders += ":" + folder;
  ::setenv("PATH", folders.c_str(), 1);
}

int run(int argc, char** argv) {
  CLI::App app{"Ernstfall: how long recovery really took, and what was really lost"};
  app.require_subcommand(1);
  app.set_version_flag("--version", "ernstfall " ERNSTFALL_VERSION);
  Context context;
  for (const auto add : {add_setup_commands, add_asking_commands, add_fault_commands,
                         add_result_commands, add_lab_commands})
    add(app, context);
  use_plain_help(app);
  std::vector<std::string> names{"help"};
  for (const CLI::App* command : app.get_subcommands({})) names.push_back(command->get_name());
  remember_how_called(argv[0], names);
  app.footer(as_usable_here(kFooter));
  app.add_option_function<std::string>(
         "--trace",
         [](const std::string& file) {
           if (const auto opened = start_trace(file); !opened)
             throw CLI::ValidationError("--trace", to_string(opened.error()));
         },
         "append every command that reaches a node to this file, with its duration")
      ->type_name("FILE");
  for (CLI::App* command : app.get_subcommands({})) command->fallthrough();
  // Only where what follows is a command for somebody else; everywhere else "--" is CLI11's.
  const auto dashes = passes_a_command_on(argc, argv)
                          ? std::find(argv, argv + argc, std::string_view("--"))
                          : argv + argc;
  if (dashes != argv + argc) context.words.assign(dashes + 1, argv + argc);
  try {
    app.parse(static_cast<int>(dashes - argv), argv);
  } catch (const CLI::ParseError& error) {
    // CLI11 has codes of its own (100 and more); ours are the documented ones.
    if (error.get_exit_code() != 0)
      if (const std::string why = explain_usage(app, static_cast<int>(dashes - argv), argv);
          !why.empty()) {
        fmt::print(stderr, "ernstfall: {}\n", why);
        return static_cast<int>(ExitCode::usage);
      }
    return app.exit(error) == 0 ? 0 : static_cast<int>(ExitCode::usage);
  }
  return static_cast<int>(exit_code_after_signals(context.exit_code));
}

}  // namespace

int run_program(int argc, char** argv) {
  try {
    guard_output();
    look_for_system_programs();
    // `help lab up` means `lab up --help`.
    std::vector<char*> words(argv, argv + argc);
    std::string help_flag = "--help";
    if (argc > 1 && std::string_view(argv[1]) == "help") {
      words[1] = help_flag.data();
      std::rotate(words.begin() + 1, words.begin() + 2,
                  std::find_if(words.begin() + 2, words.end(),
                               [](const char* word) { return *word == '-'; }));
    }
    return run(argc, words.data());
  } catch (const std::exception& error) {  // what is not caught elsewhere
    fmt::print(stderr, "ernstfall: internal error: {}\n", error.what());
    return static_cast<int>(ExitCode::internal);
  }
}

}  // namespace ernstfall::cli
