// night_choice_test: which faults a nightly run and a gate take, by the cluster file and the owner's
// folder of scenarios.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall::night_choice_test {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class NightsKey : public program_testing::Program {
 protected:
  ProcessResult dry_run(const std::string& nights, Argv command = {"night"}) {
    const auto cluster = write("home.yaml", R"(cluster: home
nodes:
  prod:
    address: 192.0.2.11
    roles: [drbd-primary, service]
    ssh: {transport: local}
    power: {kind: command, on: [echo], off: [echo], status: [echo, "on"]}
  mirror: {address: 192.0.2.12, roles: [drbd-secondary], ssh: {transport: local}}
drbd: {resource: r0, nodes: [prod, mirror]}
service: {url: "http://127.0.0.1:9/", units: [cloud.service]}
)" + (nights.empty() ? "" : "nights: {" + nights + "}\n"));
    command.insert(command.end(), {"--dry-run", "--cluster", cluster.string()});
    return run(command);
  }
  Argv due(const std::string& nights, const Argv& command = {"night"}) {
    const ProcessResult plan = dry_run(nights, command);
    EXPECT_EQ(plan.exit_code, 0) << plan.err;
    Argv names;
    for (const std::string& line : split(plan.out, '\n'))
      if (const Argv words = words_of(line);
          words.size() > 1 && words[1] == "runs" && words[0] != "rehearsal")
        names.push_back(words[0]);
    return names;
  }
  std::string refusal(const std::string& nights, const Argv& command = {"night"}) {
    const ProcessResult result = dry_run(nights, command);
    EXPECT_EQ(result.exit_code, 64) << result.out << result.err;
    return result.err;
  }
  // Returns the owner's folder.
  std::string copy(const std::string& shipped, const std::string& name) {
    const std::string text = read_file("scenarios/" + shipped + ".yaml").value();
    return write("home/scenarios/" + name + ".yaml", text).parent_path().string();
  }
};

TEST_F(NightsKey, WithoutFaultsNoneIsDue) {
  EXPECT_THAT(due("faults: nightly"), Contains("kill-prod"));
  for (const char* nights : {"", "rehearse: true", "scenarios: [kill-prod]"}) {
    EXPECT_THAT(due(nights), IsEmpty()) << nights;
    EXPECT_THAT(due(nights, {"night", "--budget", "9h"}), IsEmpty()) << nights;
  }
  EXPECT_THAT(dry_run("").out, HasSubstr("nights.faults"));
}

TEST_F(NightsKey, ADryRunSaysThatACutNeedsItsProof) {
  const auto needs_proof = HasSubstr("only if you have watched that node");
  EXPECT_THAT(dry_run("faults: nightly, scenarios: [kill-prod]").out, needs_proof);
  EXPECT_THAT(dry_run("faults: nightly, scenarios: [-power]").out, Not(needs_proof));
}

TEST_F(NightsKey, AGateCrashesANodeWithoutASwitchOnlyByName) {
  const std::string text = read_file("scenarios/kill-prod.yaml").value();
  write("home/scenarios/cut-mirror.yaml", replace_all(text, "{primary}", "{standby}"));
  const auto plan = [this](const Argv& command) {
    return dry_run("faults: weekly, scenarios: [kill-prod, cut-mirror]", command).out;
  };
  EXPECT_THAT(plan({"gate", "--scenario", "nightly"}),
              AllOf(HasSubstr("kill-prod"), Not(HasSubstr("cut-mirror"))));
  EXPECT_THAT(plan({"gate", "--scenario", "cut-mirror"}), HasSubstr("cut-mirror"));
}

TEST_F(NightsKey, AGateInjectsOnlyFaultsThatAreNamed) {
  for (const char* nights : {"", "faults: never", "faults: monthly", "faults: nightly",
                             "faults: weekly, scenarios: [kill-prod]"})
    EXPECT_THAT(dry_run(nights, {"gate"}).out,
                AllOf(HasSubstr("1 run, without a fault"), Not(HasSubstr("kill-prod"))));
  EXPECT_THAT(dry_run("", {"gate", "--scenario", "kill-prod"}).out,
              AllOf(HasSubstr("6 runs, with 5 of kill-prod"), HasSubstr("users")));
}

TEST_F(NightsKey, TheWordNightlyNamesWhatTheNightsChoose) {
  const auto planned = [this](const std::string& nights, const Argv& more = {}) {
    Argv names;
    const ProcessResult plan = dry_run(nights, with_more({"gate", "--scenario", "nightly"}, more));
    for (const std::string& line : split(plan.out, '\n'))
      if (const Argv words = words_of(line); words.size() > 1 && words[1] == "before")
        names.push_back(words[0]);
    return names;
  };
  EXPECT_THAT(planned(""), AllOf(Contains("kill-prod"), Contains("isolate-mirror"),
                                 Not(Contains("freeze-prod"))));
  EXPECT_THAT(planned("scenarios: [-power]"),
              AllOf(Not(Contains("kill-prod")), Contains("isolate-mirror")));
  EXPECT_THAT(planned("scenarios: [isolate-mirror]", {"--scenario", "kill-prod"}),
              ElementsAre("kill-prod", "isolate-mirror"));
  copy("freeze-prod", "nightly");
  EXPECT_THAT(planned("scenarios: [network]"), ElementsAre("nightly"))
      << "a scenario of that name brings no others along";
}

TEST_F(NightsKey, ANamedScenarioThatAGateCannotRunIsAnError) {
  const auto gate = [this](const std::string& name) {
    return refusal("", {"gate", "--scenario", "kill-prod", "--scenario", name});
  };
  EXPECT_THAT(gate("kill-prd"), HasSubstr("did you mean kill-prod?"));
  EXPECT_THAT(gate("kill-pod"), HasSubstr("kill-pod.yaml:"));
  write("twice.yaml", read_file("scenarios/kill-prod.yaml").value() + "repeat: 2\n");
  EXPECT_THAT(gate((elsewhere_.path() / "twice.yaml").string()), HasSubstr("ernstfall run"));
}

TEST_F(NightsKey, AMistakeInTheOwnersRehearsalEndsEveryCommandThatUsesIt) {
  const std::string shipped = read_file("scenarios/rehearsal.yaml").value();
  for (const auto& [from, to, said] : std::vector<std::array<const char*, 3>>{
           {"{each-standby}", "miror", "did you mean \"mirror\""},
           {"{each-standby}", "{monitoring}", "has no"},
           {"drbd.rehearse", "node.freeze", "expected only the fault drbd.rehearse"}}) {
    write("home/scenarios/rehearsal.yaml", replace_all(shipped, from, to));
    for (const Argv& command :
         {Argv{"gate"}, Argv{"assess"}, Argv{"assess", "--scenario", "all"}, Argv{"night"},
          Argv{"rehearse"}, Argv{"try-upgrade", "--command", "true"}})
      EXPECT_THAT(refusal("", command), AllOf(HasSubstr("rehearsal.yaml:16:"), HasSubstr(said)))
          << command.front();
  }
  write("home/scenarios/rehearsal.yaml", replace_all(shipped, "{each-standby}", "miror"));
  EXPECT_THAT(due("rehearse: false, faults: nightly"), Contains("kill-prod")) << "it is not used";
  const std::string home = (elsewhere_.path() / "home.yaml").string();
  dry_run("");
  const ProcessResult real = run({"assess", "--cluster", home, "--yes"});
  EXPECT_EQ(real.exit_code, 64) << real.err;
  EXPECT_THAT(created(), IsEmpty());
}

TEST_F(NightsKey, AMisspeltNodeInAFaultThatWouldRunIsAnError) {
  const char* const nights = "faults: nightly, scenarios: [nightly]";
  for (const auto& [shipped, word] :
       {std::pair("kill-prod", "{primary}"), {"partition-prod-from-mirror", "{standby}"}}) {
    const std::string text = read_file(fmt::format("scenarios/{}.yaml", shipped)).value();
    write("home/scenarios/own.yaml", replace_all(text, word, "prdo"));
    for (const Argv& command : {Argv{"night"}, Argv{"gate", "--scenario", "nightly"},
                                Argv{"gate", "--scenario", "own"}, Argv{"assess"}})
      EXPECT_THAT(refusal(nights, command), AllOf(HasSubstr("own.yaml:"), HasSubstr("prdo")))
          << join(command, " ");
  }
  EXPECT_THAT(due("faults: nightly, scenarios: [nightly, -own]"), Contains("kill-prod"));
  EXPECT_THAT(due("faults: never"), IsEmpty());
}

TEST_F(NightsKey, AMisspeltNodeInASearchIsAnErrorOfLimits) {
  write("home/scenarios/own.yaml",
        "title: t\nfaults: [{fault: net.delay, on: miror, hold: 1s}]\n"
        "probes: [{probe: http.get}]\n"
        "threshold: {vary: delay, from: 10ms, to: 1s, resolution: 50ms}\n");
  EXPECT_THAT(refusal("", {"limits", "--measure"}),
              AllOf(HasSubstr("own.yaml:2:"), HasSubstr("miror")));
}

TEST_F(NightsKey, AnOwnFaultForAnotherKindOfClusterIsLeftOutWithItsReason) {
  copy("kill-pod", "own");
  const ProcessResult plan = dry_run("faults: nightly, scenarios: [own, kill-prod]");
  EXPECT_EQ(plan.exit_code, 0) << plan.err;
  EXPECT_THAT(plan.err, AllOf(HasSubstr("without "), HasSubstr("own.yaml: "), HasSubstr("pods")));
}

TEST_F(NightsKey, HoldsForAFolderOnTheCommandLine) {
  copy("isolate-mirror", "quiet");
  const Argv night{"night", "--scenarios", copy("kill-prod", "cut")};
  EXPECT_THAT(due("faults: nightly", night), ElementsAre("cut", "quiet"));
  EXPECT_THAT(due("faults: nightly, scenarios: [-power]", night), ElementsAre("quiet"));
  for (const char* nights : {"", "faults: never"})
    EXPECT_THAT(refusal(nights, night), HasSubstr("nights.faults is never"));
}

TEST_F(NightsKey, AWordThatChoosesNothingIsNamed) {
  for (const char* command : {"night", "gate"})
    EXPECT_THAT(refusal("scenarios: [-powr]", {command}),
                AllOf(HasSubstr("home.yaml:11:"), HasSubstr("did you mean \"power\"")));
  EXPECT_THAT(refusal("scenarios: [-rehearsal]"), HasSubstr("rehearse: false"));
  EXPECT_THAT(refusal("scenarios: []"), HasSubstr("faults: never"));
  EXPECT_THAT(dry_run("faults: nightly, scenarios: [kill-prod, kill-pod]").err,
              AllOf(HasSubstr("kill-pod adds nothing"), Not(HasSubstr("kill-prod"))));
}

TEST_F(NightsKey, AWrongChoiceReachesTheOwner) {
  const std::string told = (elsewhere_.path() / "told").string();
  const auto cluster = write("home.yaml", R"(cluster: home
nodes: {prod: {address: 192.0.2.11, ssh: {transport: local}}}
nights: {faults: nightly, scenarios: [powr]}
notify: [{kind: command, command: [tee, )" + told +
                                              "]}]\n");
  EXPECT_EQ(run({"night", "--cluster", cluster.string(), "--dry-run"}).exit_code, 64);
  EXPECT_FALSE(read_file(told));
  EXPECT_EQ(run({"night", "--cluster", cluster.string(), "--yes"}).exit_code, 64);
  EXPECT_THAT(read_file(told).value_or(""), HasSubstr("powr"));
}

TEST_F(NightsKey, ACopyOfTheRehearsalChangesNoFault) {
  const Argv before = due("faults: nightly");
  copy("rehearsal", "rehearsal");
  EXPECT_EQ(due("faults: nightly"), before);
  EXPECT_THAT(due(""), IsEmpty());
}

TEST_F(NightsKey, ACopyOfAFaultNeedsAChoice) {
  const Argv before = due("faults: nightly");
  copy("kill-prod", "kill-prod");
  for (const Argv& command : {Argv{"night"}, Argv{"gate", "--scenario", "nightly"}})
    EXPECT_THAT(refusal("faults: nightly", command),
                AllOf(HasSubstr("isolate-mirror"), HasSubstr("scenarios: [nightly]"),
                      HasSubstr("scenarios: [kill-prod]")));
  EXPECT_THAT(due("faults: never"), IsEmpty()) << "the rehearsal goes on";
  EXPECT_EQ(due("faults: nightly, scenarios: [nightly]"), before);
  EXPECT_THAT(due("faults: nightly, scenarios: [kill-prod]"), ElementsAre("kill-prod"));
  copy("disconnect-drbd", "kill-prod");
  EXPECT_THAT(due("faults: nightly, scenarios: [nightly]"), Not(Contains("kill-prod")))
      << "the owner's file replaces the shipped one";
}

TEST_F(NightsKey, AFolderOfOwnFaultsStandsAloneAndSaysSo) {
  copy("disconnect-drbd", "not-at-night");
  EXPECT_THAT(refusal("faults: nightly"), HasSubstr("has no nightly fault"));
  const std::string folder = copy("kill-prod", "cut");
  EXPECT_THAT(due("faults: nightly"), ElementsAre("cut"));
  EXPECT_THAT(due("faults: nightly, scenarios: [-disk]"), ElementsAre("cut"));
  for (const Argv& command : {Argv{"night"}, Argv{"assess"}})
    EXPECT_THAT(dry_run("faults: nightly", command).err,
                HasSubstr("only the scenarios in " + folder));
}

TEST_F(NightsKey, AssessInjectsOnlyWhatIsNamed) {
  const auto injected = [this](const std::string& nights, const Argv& named = {}) {
    Argv command{"assess"};
    for (const std::string& name : named) command.insert(command.end(), {"--scenario", name});
    const ProcessResult plan = dry_run(nights, command);
    EXPECT_EQ(plan.exit_code, 0) << plan.err;
    Argv names;
    for (const std::string& line : split(plan.out, '\n'))
      if (const Argv words = words_of(line); line.size() > 35 && line.substr(33, 2) == "  " &&
                                             !contains(Argv{"not", "no"}, words.at(1)))
        names.push_back(words[0]);
    return names;
  };
  for (const char* nights : {"", "faults: monthly", "faults: nightly, scenarios: [kill-prod]"})
    EXPECT_THAT(injected(nights), ElementsAre("rehearsal")) << nights;
  EXPECT_THAT(injected("rehearse: false"), IsEmpty());
  EXPECT_THAT(injected("faults: nightly", {"rehearsal"}), ElementsAre("rehearsal"));
  EXPECT_THAT(injected("", {"freeze-prod"}), ElementsAre("rehearsal", "freeze-prod"));
  EXPECT_THAT(injected("", {"nightly"}),
              AllOf(Contains("kill-prod"), Not(Contains("freeze-prod"))));
  EXPECT_THAT(injected("scenarios: [-power]", {"nightly"}),
              AllOf(Contains("isolate-mirror"), Not(Contains("kill-prod"))));
  EXPECT_THAT(injected("", {"all"}), AllOf(Contains("kill-prod"), Contains("freeze-prod")));
  EXPECT_THAT(dry_run("", {"assess"}).out,
              AllOf(HasSubstr("no fault is injected"), HasSubstr("--scenario all would run"),
                    HasSubstr("users cut off")));
  EXPECT_THAT(refusal("", {"assess", "--scenario", "kill-prd"}), HasSubstr("did you mean"));
  EXPECT_THAT(injected("", {"delay-home-link"}), ElementsAre("rehearsal", "delay-home-link"));
  EXPECT_THAT(injected("", {"basics"}),
              testing::UnorderedElementsAre("rehearsal", "kill-prod", "fill-disk-prod",
                                            "throttle-home-link"));
  EXPECT_THAT(dry_run("", {"assess", "--scenario", "basics"}).err,
              HasSubstr("without partition-load: {ingress}: cluster home has no node"));
}

}  // namespace
}  // namespace ernstfall::night_choice_test
