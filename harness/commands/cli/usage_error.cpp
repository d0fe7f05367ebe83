// usage_error: parses a command line as CLI11 does, up to the first unknown word.
#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>
#include <vector>

#include "harness/commands/cli/command.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall::cli {
namespace {

std::string meant(const std::string& name, const std::vector<std::string>& names,
                  const std::string& before) {
  auto near = nearest_name(name, names);
  // Catches swapped letters in very short names: "pu".
  for (const std::string& one : names)
    if (!near && std::is_permutation(name.begin(), name.end(), one.begin(), one.end())) near = one;
  if (near) return fmt::format("; did you mean \"{}{}\"?", before, *near);
  return "; there are " + join(names, ", ");
}

// A command takes the options of the program as well.
const CLI::Option* find_option(const std::vector<const CLI::App*>& path, const std::string& name) {
  for (const CLI::App* app : path)
    for (const CLI::Option* option : app->get_options())
      if (option->check_name(name)) return option;
  return nullptr;
}

std::vector<std::string> option_names(const std::vector<const CLI::App*>& path) {
  std::vector<std::string> names;
  for (const CLI::App* app : path)
    for (const CLI::Option* option : app->get_options())
      for (const std::string& name : option->get_lnames()) add_once(names, "--" + name);
  return names;
}

std::vector<const CLI::App*> commands_of(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App*) { return true; });
}

// Omits hidden commands.
std::vector<std::string> command_names(const CLI::App& app) {
  std::vector<std::string> names;
  for (const CLI::App* command : commands_of(app))
    if (!command->get_group().empty()) names.push_back(command->get_name());
  return names;
}

std::string wrong_choice(const CLI::Option& option, const std::string& word) {
  const std::vector<std::string> known = choices_of(option);
  if (known.empty() || contains(known, word)) return {};
  return fmt::format("{}: there is no \"{}\"{}", option.get_name(), word, meant(word, known, ""));
}

}  // namespace

std::string explain_usage(const CLI::App& program, int argc, const char* const* argv) {
  std::vector<const CLI::App*> path{&program};
  std::string command = "ernstfall";
  std::map<const CLI::Option*, std::string> given;
  std::vector<const CLI::Option*> positionals;  // that are still to come
  for (int i = 1; i < argc; ++i) {
    const std::string word = argv[i];
    if (word.starts_with("--") && word.size() > 2) {
      const std::size_t equals = word.find('=');
      const std::string name = word.substr(0, equals);
      const CLI::Option* option = find_option(path, name);
      if (option == nullptr)
        return fmt::format("{}: there is no option {}{}", command, name,
                           meant(name, option_names(path), ""));
      if (option->get_items_expected_max() == 0) continue;  // a flag
      const std::string value = equals != std::string::npos ? word.substr(equals + 1)
                                : i + 1 < argc              ? argv[++i]
                                                            : "";
      if (std::string wrong = wrong_choice(*option, value); !wrong.empty()) return wrong;
      if (option->get_items_expected_max() > 1) {  // and all that follows it
        while (i + 1 < argc && argv[i + 1][0] != '-') ++i;
        continue;
      }
      const auto [first, is_new] = given.emplace(option, value);
      if (!is_new)
        return fmt::format("{} is given twice, {} and {}; one at a time", name, first->second,
                           value);
      continue;
    }
    if (word.starts_with("-")) continue;
    if (const auto commands = commands_of(*path.front()); !commands.empty()) {
      const auto known = std::find_if(commands.begin(), commands.end(),
                                      [&](const CLI::App* one) { return one->get_name() == word; });
      if (known == commands.end())
        return fmt::format("there is no command \"{} {}\"{}", command, word,
                           meant(word, command_names(*path.front()), command + " "));
      const CLI::App* next = *known;
      path.insert(path.begin(), next);
      command += " " + word;
      positionals.clear();
      for (const CLI::Option* option : next->get_options())
        if (option->get_positional()) positionals.push_back(option);
      continue;
    }
    if (positionals.empty())
      return fmt::format("{}: it does not know what to do with \"{}\"; see {} --help", command,
                         word, command);
    if (std::string wrong = wrong_choice(*positionals.front(), word); !wrong.empty()) return wrong;
    if (positionals.front()->get_expected_max() == 1) positionals.erase(positionals.begin());
  }
  return {};
}

}  // namespace ernstfall::cli
