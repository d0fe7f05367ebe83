// options: how a subcommand declares itself, and the options that several of them share.
#pragma once

#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <memory>

#include "harness/commands/cli/command.h"
#include "harness/commands/run/one_run.h"

namespace ernstfall::cli {

// False where a cluster would change what the command does: `assess RUNS` only reads, for example.
bool takes_default_cluster(const CLI::App& command);

// Adds a subcommand that calls `run` with its parsed options. `run` returns an exit code, or a
// Status if it has no verdict.
template <typename Options, typename Run>
std::pair<CLI::App*, Options*> add_command(CLI::App& app, Context& context, const char* name,
                                           Run run, const char* summary) {
  const auto options = std::make_shared<Options>();
  CLI::App* command = app.add_subcommand(name, summary);
  command->callback([=, &context] {
    if constexpr (requires { options->cluster.lab; })
      if (takes_default_cluster(*command)) default_to_environment(options->cluster);
    auto result = run(*options);
    if (!result) return report_error(context, result.error());
    if constexpr (!std::is_same_v<decltype(result), Status>) context.exit_code = *result;
  });
  return {command, options.get()};
}

// An option whose text `parse` turns into a Result. An empty text leaves an optional value unset.
template <typename Value, typename Parse>
CLI::Option* add_parsed(CLI::App& command, const std::string& name, Value& value, Parse parse,
                        const char* help) {
  const auto take = [&value, name, parse](const std::string& text) {
    if (text.empty() && std::is_assignable_v<Value&, std::nullopt_t>) return;
    const auto parsed = parse(text);
    if (!parsed) {
      const std::string& what = parsed.error().what;
      throw CLI::ValidationError("ernstfall", what.starts_with(name) ? what : name + ": " + what);
    }
    value = *parsed;
  };
  return command.add_option_function<std::string>(name, take, help);
}

void add_language_option(CLI::App& command, Language& language);
void add_json_option(CLI::App& command, bool& json);
void add_verbose_option(CLI::App& command, Output& output);
void add_output_options(CLI::App& command, Output& output);  // --lang, --json, --format
void add_primary_option(CLI::App& command, Consent& consent);
// The cluster, consent, --runs, --dead-man and --dry-run, which means something else each time.
void add_run_options(CLI::App& command, RunRequest& request, const char* dry_run_help);
void add_scenarios_option(CLI::App& command, std::string& folder);

}  // namespace ernstfall::cli
