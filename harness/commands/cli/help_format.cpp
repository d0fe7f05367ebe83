// help_format: prints an option's choices and default in words, instead of in CLI11's notation.
#include <CLI/CLI.hpp>
#include <memory>

#include "harness/commands/cli/command.h"
#include "harness/foundation/core/text.h"

namespace ernstfall::cli {
namespace {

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

 private:
  // CLI11 gives them only as part of the type's name: "KIND:{a,b}".
  static std::vector<std::string> choices_of(const CLI::Option& option) {
    const std::string type = option.get_type_name();
    const std::size_t open = type.find('{');
    if (open == std::string::npos) return {};
    return split(type.substr(open + 1, type.find('}') - open - 1), ',');
  }
};

}  // namespace

void use_plain_help(CLI::App& app) {
  app.formatter(std::make_shared<PlainFormatter>());
  for (CLI::App* command : app.get_subcommands({})) use_plain_help(*command);
}

}  // namespace ernstfall::cli
