// help_examples: shows in --help what to type: an example for each command, and a name for each value.
#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <array>

#include "harness/commands/cli/command.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall::cli {
namespace {

struct HelpExample {
  std::string_view command;
  std::string_view arguments;
};
constexpr auto kHelpExamples = std::to_array<HelpExample>({
    {"init", "atlas borg curie --output home.yaml"},
    {"check", "--cluster home.yaml"},
    {"list", "scenarios --cluster home.yaml"},
    {"scenario", "new --cluster home.yaml"},
    {"scenario new", "--cluster home.yaml --fault node.reboot --on borg"},
    {"validate", "home.yaml my-scenario.yaml"},
    {"schema", "cluster --markdown"},
    {"notify", "--cluster home.yaml --test"},
    {"rehearse", "--cluster home.yaml --yes"},
    {"limits", "--cluster home.yaml"},
    {"try-upgrade", "--cluster home.yaml --image opencloudeu/opencloud:7.2.0 --yes"},
    {"plan", "--cluster home.yaml --dry-run"},
    {"run", "kill-prod --cluster home.yaml --dry-run"},
    {"assess", "runs --target 60s"},
    {"night", "--cluster home.yaml --budget 60min --dry-run"},
    {"gate", "--cluster home.yaml --scenario kill-prod --dry-run"},
    {"inject", "node.freeze --lab homelab --on prod --hold 20s"},
    {"heal", "runs/latest"},
    {"report", "runs/latest --verbose"},
    {"recheck", "runs/latest"},
    {"compare", "runs/before runs/after --tolerance 10%"},
    {"trend", "runs --name home"},
    {"accept", "runs/latest --reason 'no failover yet'"},
    {"history", "runs/latest --kind events"},
    {"lab", "up"},
    {"lab up", "--topology practice"},
    {"lab topology", "--like home.yaml"},
    {"lab kernel", "--topology quorum"},
    {"lab down", "--lab practice --purge"},
    {"lab status", "--lab practice"},
    {"lab list", ""},
    {"lab snapshot", "--lab practice"},
    {"lab reset", "--lab practice"},
    {"lab ssh", "prod -- drbdadm status"},
    {"lab console", "prod"},
    {"lab exec", "-- ping -c 1 10.77.0.11"},
    {"lab power", "prod off"},
});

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
    {"NUMBER", "--repeat --seed --lost-tolerance --time-scale"},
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

}  // namespace

void add_help_examples(CLI::App& app) {
  for (const HelpExample& example : kHelpExamples) {
    CLI::App* command = &app;
    for (const std::string& name : split(example.command, ' '))
      command = command->get_subcommand(name);
    name_values(*command);
    command->footer(fmt::format("Example:\n  ernstfall {} {}\n\n{}", example.command,
                                example.arguments, command->get_footer()));
  }
}

}  // namespace ernstfall::cli
