// help_test: the command line can be used without the manual.
#include <gmock/gmock.h>

#include "harness/foundation/core/text.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall {
namespace {

using Help = program_testing::Program;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

Argv commands_in_help(const std::string& help) {
  Argv names;
  bool is_list = false;
  for (const std::string& line : split(help, '\n')) {
    if (!line.starts_with(' '))
      is_list = starts_with_any(line, {"Commands ", "Subcommands:", "SUBCOMMANDS:"});
    else if (is_list && !line.starts_with("   "))
      names.emplace_back(words_of(line).front());
  }
  return names;
}

TEST_F(Help, EveryCommandHasAnExampleAndNamesItsValues) {
  Argv commands = commands_in_help(run({"help"}).out);
  for (std::size_t i = 0; i < commands.size(); ++i) {
    const std::string help = run(split("help " + commands[i], ' ')).out;
    EXPECT_THAT(help, ContainsRegex("Example:[ \n]+ernstfall " + commands[i]));
    EXPECT_THAT(help, Not(ContainsRegex("TEXT|INT|FLOAT|REQUIRED|Excludes:|Needs:|[A-Z]:[{A-Z]")));
    EXPECT_THAT(help, Not(ContainsRegex(" --[a-z-]+ [A-Z]+=[a-z0-9]")));
    for (const std::string& name : commands_in_help(help))
      commands.push_back(commands[i] + " " + name);
  }
  EXPECT_THAT(commands, testing::Contains("lab power"));
}

TEST_F(Help, ChoicesAndDefaultsAreToldInWords) {
  const std::string help = run({"help", "check"}).out;
  EXPECT_THAT(help, HasSubstr("one of console, json, md, html"));
  EXPECT_THAT(help, HasSubstr("en or de (default: the cluster file's, or en)"));
  EXPECT_THAT(help, HasSubstr("outage"));
}

TEST_F(Help, EveryTopologyIsListedOnOneLine) {
  const std::string listed = run({"list", "topologies"}).out;
  EXPECT_THAT(listed, HasSubstr("\nstock-k3s "));
  EXPECT_THAT(split(trim(listed), '\n'), testing::Each(testing::MatchesRegex(".{30,79}[.]")));
}

TEST_F(Help, AFaultOnTheClusterOfTheEnvironmentAsksFirstEvenIfItIsDisposable) {
  default_cluster_ = write("home.yaml",
                           "cluster: home\ndisposable: true\nnodes:\n"
                           "  prod: {address: 127.0.0.1, ssh: {port: 1}}\n");
  const ProcessResult asked = run({"inject", "node.freeze", "--on", "prod"});
  EXPECT_THAT(asked.err, HasSubstr("only ERNSTFALL_CLUSTER names this cluster"));
  EXPECT_THAT(created(), testing::IsEmpty());
}

TEST_F(Help, TheClusterOfTheEnvironmentYieldsToWhatIsTyped) {
  default_cluster_ = "absent.yaml";
  for (const char* line : {"check", "assess", "plan", "limits", "night", "list scenarios"})
    EXPECT_THAT(run(split(line, ' ')).err, HasSubstr("ernstfall: absent.yaml")) << line;
  for (const char* line : {"check --lab other", "check --cluster other.yaml", "assess runs", "heal",
                           "run --resume suite"})
    EXPECT_THAT(run(split(line, ' ')).err, Not(HasSubstr("absent.yaml"))) << line;
}

}  // namespace
}  // namespace ernstfall
