// program_test: the program itself on files that are right and wrong: exit codes, messages, and
// that nothing is created anywhere.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/process/process.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using program_testing::kGoodCluster;
using program_testing::Program;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

const fs::path kFaultsPage = fs::absolute("tests/golden/lists/faults.md");
const fs::path kRubricPage = fs::absolute("tests/golden/lists/rules.md");
const fs::path kLintPage = fs::absolute("tests/golden/lists/lint.md");
const fs::path kScenarios = fs::absolute("scenarios");

TEST_F(Program, WrongArgumentsAreUsageErrors) {
  for (const Argv& arguments :
       {Argv{}, Argv{"validate"}, Argv{"validate", "/nonexistent.yaml"}, Argv{"list"},
        Argv{"list", "planets"}, Argv{"schema", "planets"}, Argv{"frobnicate"},
        Argv{"history", "/nonexistent"}, Argv{"history", "."}, Argv{"report", "/nonexistent"},
        Argv{"validate", "a", "--as", "poem"}})
    EXPECT_EQ(run(arguments).exit_code, 64) << shell_quote(arguments);
  EXPECT_EQ(run({"--version"}).exit_code, 0);
  EXPECT_EQ(run({"--help"}).exit_code, 0);
  EXPECT_THAT(created(), IsEmpty());
}

TEST_F(Program, HelpPutsEveryCommandInAGroupAndStatesItsExitCodes) {
  const std::string help = run({"--help"}).out;
  EXPECT_THAT(help, ::testing::Not(HasSubstr("Subcommands:"))) << "the group of those without one";
  EXPECT_THAT(help, HasSubstr("Commands to read results:\n  report "));
  EXPECT_THAT(run({"plan", "--help"}).out, HasSubstr("1 it is not, or a change does harm"));
  EXPECT_THAT(run({"inject", "--help"}).out, HasSubstr("1 the service needed a repair"));
}

TEST_F(Program, AScenarioNameIsLookedUpNextToTheClusterFileFirst) {
  const std::string home =
      write("home.yaml",
            "cluster: home\nnodes:\n  prod: {address: 192.0.2.11, ssh: {transport: local}}\n")
          .string();
  for (const std::string name : {"only-at-home", "kill-prod"}) {
    // Invalid, so that the error names the file and no node is contacted.
    const fs::path own = write("home/scenarios/" + name + ".yaml", "title: t\nfaults: 7\n");
    EXPECT_THAT(run({"run", name, "--cluster", home, "--dry-run"}).err, HasSubstr(own.string()));
  }
}

TEST_F(Program, ATypoGetsASuggestion) {
  write("home.yaml", "cluster: home\n");
  const std::string typo = (elsewhere_.path() / "home.yml").string();
  const std::string cluster = kGoodCluster.string();
  for (const auto& [arguments, says] : std::initializer_list<std::pair<Argv, std::string>>{
           {{"rum"}, "there is no command \"ernstfall rum\"; did you mean \"ernstfall run\"?"},
           {{"lab", "pu"}, "did you mean \"ernstfall lab up\"?"},
           {{"run", "x", "--clutser", "y"},
            "there is no option --clutser; did you mean \"--cluster\"?"},
           {{"run", "x", "--trase=y"}, "did you mean \"--trace\"?"},
           {{"list", "fault"}, "what: there is no \"fault\"; did you mean \"faults\"?"},
           {{"report", "--format", "htm"}, "--format: there is no \"htm\"; did you mean \"html\"?"},
           {{"check", "--cluster", typo},
            "did you mean " + (elsewhere_.path() / "home.yaml").string()},
           {{"run", "x", "--cluster", "a", "--cluster", "b"}, "--cluster is given twice, a and b"},
           {{"check", "surplus"}, "it does not know what to do with \"surplus\""},
           {{"run", cluster}, "this is a cluster file, and a scenario is expected"},
           {{"check", "--cluster", (kScenarios / "kill-prod.yaml").string()},
            "this is a scenario, and a cluster file is expected"}}) {
    const ProcessResult result = run(arguments);
    EXPECT_EQ(result.exit_code, 64) << shell_quote(arguments);
    EXPECT_THAT(result.err, HasSubstr(says)) << shell_quote(arguments);
    EXPECT_EQ(split(trim(result.err), '\n').size(), 1U) << result.err;
  }
  EXPECT_THAT(created(), IsEmpty());
}

// Made by the program: ernstfall list faults --markdown > tests/golden/lists/faults.md
TEST_F(Program, DeadManHasLimitsAndADefaultWithinThem) {
  const Argv inject{"inject", "no.such", "--on", "prod", "--cluster", kGoodCluster.string()};
  EXPECT_THAT(run(inject).err, AllOf(HasSubstr("golden"), Not(HasSubstr("--dead-man"))));
  for (const char* wrong : {"5s", "11min", "soon"}) {
    Argv with = inject;
    with.insert(with.end(), {"--dead-man", wrong});
    const ProcessResult result = run(with);
    EXPECT_EQ(result.exit_code, 64) << wrong;
    EXPECT_THAT(result.err, HasSubstr(std::string("--dead-man ") + wrong)) << wrong;
  }
}

TEST_F(Program, TheReferencePageOfTheFaultsIsWhatTheCatalogueSays) {
  const auto page = read_file(kFaultsPage);
  ASSERT_TRUE(page) << to_string(page.error());
  EXPECT_EQ(run({"list", "faults", "--markdown"}).out, *page);
  EXPECT_EQ(run({"list", "probes", "--markdown"}).exit_code, 64);
}

// ernstfall list rules --markdown > tests/golden/lists/rules.md
TEST_F(Program, TheRubricIsWhatTheRulesSay) {
  const auto page = read_file(kRubricPage);
  ASSERT_TRUE(page) << to_string(page.error());
  EXPECT_EQ(run({"list", "rules", "--markdown"}).out, *page);
}

// ernstfall list lint --markdown > tests/golden/lists/lint.md
TEST_F(Program, TheLintIsWhatTheRulesSay) {
  const auto page = read_file(kLintPage);
  ASSERT_TRUE(page) << to_string(page.error());
  EXPECT_EQ(run({"list", "lint", "--markdown"}).out, *page);
}

TEST_F(Program, ShippedScenariosMakeEveryFaultThatAnAssessmentNeeds) {
  const std::string homelab = R"(cluster: homelab
disposable: true
nodes:
  prod: {address: 192.0.2.11, roles: [drbd-primary, service], ssh: {transport: local}, power: {kind: command, "on": ["false"], "off": ["false"], status: ["false"]}}
  mirror: {address: 192.0.2.12, roles: [drbd-secondary], ssh: {transport: local}, power: {kind: command, "on": ["false"], "off": ["false"], status: ["false"]}}
  load: {address: 192.0.2.13, roles: [ingress, control], ssh: {transport: local}, power: {kind: command, "on": ["false"], "off": ["false"], status: ["false"]}}
drbd: {resource: r0, nodes: [prod, mirror]}
service: {url: "https://cloud.test/", user: tester, password: {env: HOME})";
  const auto plan = [&](const std::string& rest) {
    const fs::path file = write("homelab.yaml", homelab + rest);
    return run({"assess", "--cluster", file.string(), "--scenarios", kScenarios.string(),
                "--scenario", "all", "--dry-run"});
  };
  const ProcessResult result = plan(", units: [apache2.service]}");
  EXPECT_EQ(result.exit_code, 0) << result.err;
  EXPECT_THAT(result.out,
              AllOf(HasSubstr("kill-prod-while-mirror-is-behind"),
                    HasSubstr("24 of 24 to run, which takes "), HasSubstr("not measured yet"),
                    HasSubstr("users cut off: unknown"), Not(HasSubstr("no scenario"))));
  EXPECT_THAT(plan("}").out, AllOf(HasSubstr("no scenario"), HasSubstr("has no service.units")));
  EXPECT_THAT(created(), IsEmpty());
}

// Nobody is told that a cluster is fine because nothing was tried on it.
TEST_F(Program, NothingToRunIsAnErrorThatSaysWhy) {
  const auto cluster = [this](const std::string& node) {
    return write("c.yaml", "cluster: home\nnights: {faults: nightly}\nnodes:\n  " + node +
                               ": {address: 192.0.2.11, ssh: {transport: local}}\n")
        .string();
  };
  write("own/calm.yaml",
        "title: t\nfaults: [{fault: net.delay, on: prod, hold: 1s, with: {delay: 20ms}}]\n"
        "probes: [{probe: node.reach, on: prod}]\n");
  const std::string own = (elsewhere_.path() / "own").string();
  for (const char* command : {"assess", "night", "gate"}) {
    Argv asked{command, "--scenarios", own, "--dry-run", "--cluster"};
    if (asked.front() != "night") asked.insert(asked.begin() + 1, {"--scenario", "nightly"});
    const auto with = [&asked](const std::string& file) {
      Argv argv = asked;
      argv.push_back(file);
      return argv;
    };
    const ProcessResult none = run(with(cluster("curie")));
    EXPECT_EQ(none.exit_code, 64) << command << none.out;
    EXPECT_THAT(none.err, AllOf(HasSubstr("none of 1 scenarios"), HasSubstr("calm"),
                                HasSubstr("prod"), HasSubstr("ernstfall list scenarios --cluster")))
        << command;
    if (std::string_view(command) == "assess") continue;  // wants to know who holds the data
    const ProcessResult other = run(with(cluster("prod")));
    EXPECT_EQ(other.exit_code, 64) << command << other.out;
    EXPECT_THAT(other.err, HasSubstr("nothing to run")) << command;
  }
  EXPECT_THAT(created(), IsEmpty());
}

TEST_F(Program, AnAcceptedScenarioIsOneThatThereIs) {
  const std::string cluster = write("c.yaml", R"(cluster: home
nodes:
  prod: {address: 192.0.2.11, ssh: {transport: local}}
accept:
  - {scenario: kil-prod, rto_max: 90s, reason: no fencing yet, until: 2027-06-01}
)")
                                  .string();
  const std::string said =
      "c.yaml:5:5: accept: there is no scenario \"kil-prod\"; did you mean "
      "\"kill-prod\"?";
  const ProcessResult night = run({"night", "--cluster", cluster, "--dry-run"});
  EXPECT_EQ(night.exit_code, 64);
  EXPECT_THAT(night.err, HasSubstr(said));
  const ProcessResult valid = run({"validate", cluster});
  EXPECT_EQ(valid.exit_code, 0) << "the owner's own scenarios may lie anywhere";
  EXPECT_THAT(valid.err, HasSubstr(said));
}

TEST_F(Program, SchemasAndListsAreOneDocument) {
  for (const char* kind : {"scenario", "cluster", "topology"}) {
    const ProcessResult result = run({"schema", kind});
    EXPECT_EQ(result.exit_code, 0);
    const Json schema = Json::parse(result.out, nullptr, false);
    ASSERT_TRUE(schema.is_object());
    EXPECT_EQ(schema["$schema"], "https://json-schema.org/draft/2020-12/schema");
  }
  for (const std::string kind : {"scenarios", "faults", "probes", "checks", "loads", "rules"}) {
    const ProcessResult result = run({"list", kind, "--json"});
    EXPECT_EQ(result.exit_code, 0) << result.err;
    const Json document = Json::parse(result.out, nullptr, false);
    ASSERT_TRUE(document.is_object()) << result.out;
    EXPECT_EQ(document["schema_version"], 1);
    ASSERT_GE(document[kind].size(), 1U) << kind;
    const ProcessResult words = run({"list", kind});
    EXPECT_EQ(words.exit_code, 0);
    for (const Json& entry : document[kind])
      EXPECT_THAT(words.out, HasSubstr(entry["name"].get<std::string>()));
  }
  EXPECT_THAT(created(), IsEmpty());
}

}  // namespace
}  // namespace ernstfall
