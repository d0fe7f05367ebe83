// options: how a subcommand declares itself, and the options that several of them share.
#pragma once

#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <memory>

#include "harness/commands/cli/command.h"
#include "harness/commands/gate/gate_run.h"
#include "harness/commands/run/one_run.h"

namespace ernstfall::cli {

// False where a cluster would change what the command does: `assess RUNS` only reads, for example.
bool takes_default_cluster(const CLI::App& command);

bool lacks_language(const CLI::App& command);  // it takes --lang, and that was not given

inline constexpr const char* kDone = "0 done";
inline constexpr const char* kFindings =
    "0 notices at most, 1 errors or warnings, 2 something is unknown";
inline constexpr const char* kVerdict = "0 passed, 1 expectation violated, 2 inconclusive";

enum class Dirt { impossible, possible };

struct Help {
  const char* name;
  const char* summary;
  const char* example = nullptr;     // its arguments; without one the command is hidden
  const char* exit_codes = nullptr;  // not repeated below a parent, such as `lab`
  Dirt dirt = Dirt::impossible;
};

// That of the cluster file; for a command that reads runs, of the newest one's.
template <typename Options>
Language language_of(const Options& options) {
  if constexpr (requires { options.paths; })
    if (!options.paths.empty()) return language_of_runs(options.paths.back());
  if constexpr (requires { options.cluster.lab; })
    return language_of_cluster(options.cluster);
  else if constexpr (requires { options.runs.c_str(); })
    return language_of_runs(options.runs);
  else if constexpr (requires { options.runs.back(); })
    return language_of_runs(options.runs.back());
  else
    return Language::english;
}

// One group of subcommands in --help.
struct Commands {
  CLI::App& parent;
  Context& context;
  std::string group;

  CLI::App* declare(const Help& help) const;
  Commands add_parent(const Help& help) const;  // returns what is below it
  // A subcommand that calls `run` with its parsed options. `run` returns an exit code, or a Status if
  // it has no verdict.
  template <typename Options, typename Run>
  std::pair<CLI::App*, Options*> add(Run run, const Help& help) const {
    const auto options = std::make_shared<Options>();
    CLI::App* command = declare(help);
    command->callback([=, &outcome = context] {
      if constexpr (requires { options->cluster.lab; })
        if (takes_default_cluster(*command)) default_to_environment(options->cluster);
      if constexpr (requires { options->output.language; })
        if (lacks_language(*command)) options->output.language = language_of(*options);
      auto result = run(*options);
      if (!result) return report_error(outcome, result.error());
      if constexpr (!std::is_same_v<decltype(result), Status>) outcome.exit_code = *result;
    });
    return {command, options.get()};
  }
};

// These print by themselves, and have a file each.
void add_list(const Commands& commands);
void add_history(const Commands& commands);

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

void add_cluster_options(CLI::App& command, ClusterOption& option);
void add_language_option(CLI::App& command, Language& language);
void add_json_option(CLI::App& command, bool& json);
void add_verbose_option(CLI::App& command, Output& output);
void add_output_options(CLI::App& command, Output& output);  // --lang, --json, --format
void add_primary_option(CLI::App& command, Consent& consent);
// The cluster, consent, --runs, --dead-man and --dry-run, which means something else each time.
void add_run_options(CLI::App& command, RunRequest& request, const char* dry_run_help);
void add_scenarios_option(CLI::App& command, std::string& folder);
void add_upgrade_options(CLI::App& command, UpgradeOptions& upgrade);

}  // namespace ernstfall::cli
