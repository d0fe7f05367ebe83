// help_format: --help names each value, and says choices and defaults in words, not in CLI11's notation.
#include <CLI/CLI.hpp>
#include <array>
#include <memory>

#include "harness/commands/cli/command.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall::cli {
namespace {

struct ValueName {
  const char* name;
  const char* options;  // COMMAND:OPTION takes precedence over OPTION
};
constexpr auto kValueNames = std::to_array<ValueName>({
    {"FILE",
     "--cluster --ca --password-file --identity --known-hosts --manifest --like files "
     "init:--output new:--output"},
    {"FOLDER",
     "--runs --scenarios --remedies --resume --metrics --base --candidate --output run runs sides"},
    {"NAME", "--name --lab --resource --user --admin --container --source"},
    {"CLUSTER", "--k3d --i-know-what-i-do"},
    {"DURATION",
     "--wait --hold --rto-max --dead-man --migration-max --start-max --target --budget --outage"},
    {"COMMAND", "--client --power --command --before-start --after-start command"},
    {"SCENARIO", "--scenario scenarios limits:--only"},
    {"CHANGE", "--without plan:--only"},
    {"NAME=VALUE", "--with --set"},
    {"PROGRAM=VERSION", "--to"},
    {"KIND", "--as --kind kind list:what"},
    {"ACTION", "power:what"},
    {"PURPOSE", "--for"},
    {"FORMAT", "--format"},
    {"LANGUAGE", "--lang"},
    {"FAULT", "--fault fault"},
    {"NODE", "--on node"},
    {"[USER@]HOST", "nodes"},
    {"URL", "--url"},
    {"RULE", "--rule"},
    {"IMAGE", "--image"},
    {"SIZE", "--room"},
    {"DATE", "--until"},
    {"SLOWDOWN", "--tolerance --rule-out"},
    {"NUMBER", "--cuts --repeat --seed --lost-tolerance --time-scale"},
    {"TOPOLOGY", "--topology"},
    {"TITLE", "--title"},
    {"REASON", "--reason"},
    {"MESSAGE", "--migrated-when"},
});

void name_values(CLI::App& command) {
  for (const std::string& prefix : {std::string(), command.get_name() + ":"})
    for (const ValueName& value : kValueNames) {
      const std::vector<std::string> named = split(value.options, ' ');
      for (CLI::Option* option : command.get_options())
        if (contains(named, prefix + option->get_name())) option->type_name(value.name);
    }
}

class PlainFormatter : public CLI::Formatter {
 public:
  std::string make_option_opts(const CLI::Option* option) const override {
    if (option->get_type_size() == 0) return {};
    const std::string type = option->get_type_name();
    const bool is_list = option->get_expected_max() > 1 && option->nonpositional();
    return " " + type.substr(0, type.find(':')) + (is_list ? "..." : "");
  }

  std::string make_option_desc(const CLI::Option* option) const override {
    std::string text = option->get_description();
    const std::vector<std::string> choices = choices_of(*option);
    if (!std::ranges::all_of(choices, [&](const auto& one) { return text.find(one) != text.npos; }))
      text += "; one of " + join(choices, ", ");
    const std::string otherwise = option->get_default_str();
    if (option->get_type_size() != 0 && !otherwise.empty() && text.find("default") == text.npos)
      text += " (default: " + otherwise + ")";
    return text;
  }
};

}  // namespace

// CLI11 gives them only as part of the type's name: "KIND:{a,b}".
std::vector<std::string> choices_of(const CLI::Option& option) {
  const std::string type = option.get_type_name();
  const std::size_t open = type.find(":{");
  if (open == std::string::npos) return {};
  return split(type.substr(open + 2, type.find('}', open) - open - 2), ',');
}

void use_plain_help(CLI::App& app) {
  if (!app.get_group().empty()) name_values(app);
  app.formatter(std::make_shared<PlainFormatter>());
  for (CLI::App* command : app.get_subcommands({})) use_plain_help(*command);
}

}  // namespace ernstfall::cli
