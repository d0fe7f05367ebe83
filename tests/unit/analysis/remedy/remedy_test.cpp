// remedy_test: remedies are read, and fitted to clusters.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/remedy/advice.h"
#include "harness/analysis/remedy/inner_network.h"
#include "harness/analysis/remedy/steps.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/temp_folder.h"
#include "tests/unit/analysis/remedy/remedy_testing.h"

namespace ernstfall::remedy_test {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::UnorderedElementsAre;

ProcessResult run_sh(const Argv& argv, const std::string& script) {
  return run_process({argv, script}, Deadline::after(std::chrono::seconds(60)), {}).value();
}

ProcessResult prepare(const std::string& can_apply, const char* action = "prepare") {
  return run_sh({"sh", "-s", action},
                "set -eu; remedy=r part=p node=$(uname -n) unset= packages=; id() { echo 0; }\n"
                "in_place() { false; }; apply() { echo changed; }; can_apply() { " +
                    can_apply + "; }\n" + load_remedies()->common + "main \"$@\"");
}

TEST(Remedy, EveryShippedOneGivesWholeScriptsWithTheClustersOwnNames) {
  const Remedies remedies = load_remedies().value();
  for (const Remedy& remedy : remedies.all) {
    Step step = step_for(remedy.name, four_nodes());
    if (!step.fits()) step = step_for(remedy.name, four_nodes(), {{"tiebreaker", "curie"}});
    EXPECT_TRUE(step.fits()) << remedy.name;
    EXPECT_THAT(remedy.cost.german, Not(IsEmpty())) << remedy.name;
    for (const StepScript& script : step.all_scripts()) {
      const std::string& text = script.text;
      EXPECT_EQ(run_sh({"sh", "-n"}, text).err, "") << script.file;
      EXPECT_THAT(text, Not(HasSubstr("\n. ."))) << "no other file reaches the node";
      for (const char* of_the_lab : {"prod", "mirror", "10.77."})
        EXPECT_THAT(text, Not(HasSubstr(of_the_lab))) << script.file;
    }
  }
  EXPECT_THAT(step_for("pod-follows-volume", four_nodes()).scripts.back().text,
              AllOf(HasSubstr("app=files"), HasSubstr("# pod-mover NAMESPACE")));
  EXPECT_THAT(step_for("automatic-promotion", four_nodes()).scripts.front().text,
              AllOf(HasSubstr("hand_over() {"), HasSubstr("free-volume DEVICE")));
}

TEST(Remedy, AScriptRefusesAnotherNode) {
  const ProcessResult said =
      run_sh({"sh", "-s", "undo"}, step_for("third-vote", four_nodes()).scripts.front().text);
  EXPECT_EQ(said.exit_code, 64);
  EXPECT_THAT(said.err, HasSubstr("this script is for curie"));
}

TEST(Remedy, TwoScriptsOnOneNodeDoNotRestoreEachOthersFiles) {
  std::vector<std::string> folders;
  const Step step = step_for("second-ingress", four_nodes(), {{"ingress", "atlas"}});
  for (const StepScript& script : step.scripts)
    if (const std::string& text = script.text; script.node == "atlas")
      folders.push_back(run_sh({"sh"}, text.substr(0, text.rfind("main ")) + "echo $kept").out);
  EXPECT_THAT(folders, ElementsAre("/var/lib/ernstfall-remedies/second-ingress/address.sh\n",
                                   "/var/lib/ernstfall-remedies/second-ingress/name.sh\n"));
}

TEST(Remedy, ANodeMayRefuseBeforeItChanges) {
  EXPECT_THAT(prepare("true").out, AllOf(HasSubstr("is done"), Not(HasSubstr("changed"))));
  EXPECT_EQ(prepare("die no").exit_code, 1);
}

TEST(Remedy, RefusesWhileAnotherProgramUsesTheVolume) {
  const testing_support::TempFolder folder;
  const std::string volume = "volume='" + folder.path().string() + "'; ";
  EXPECT_EQ(prepare(volume + "can_unmount $volume").exit_code, 0);
  for (const char* use : {"cd $volume", "exec 5>$volume/backup"})
    EXPECT_THAT(prepare(volume + use + "; can_unmount $volume").err, HasSubstr("(sh) uses")) << use;
}

TEST(Remedy, RefusesToApplyWhatSomebodyElseLeftInDrbdsFile) {
  const auto with_pending = [](const std::string& commands) {
    return prepare("resource=r; find_drbd_file() { config=/r.res; }; drbdadm() { echo " + commands +
                   "; }; can_adjust");
  };
  EXPECT_EQ(with_pending("").exit_code, 0);
  EXPECT_THAT(with_pending("drbdsetup detach 0").err, HasSubstr("would also do: drbdsetup detach"));
}

TEST(Remedy, TellsWhatItWouldRefuseWithoutDrbdsSecret) {
  EXPECT_THAT(prepare("true", "can_apply").out, testing::EndsWith("nothing stands in the way\n"));
  EXPECT_EQ(prepare("die not yet", "can_apply").exit_code, 1);
  EXPECT_THAT(prepare("die 'add:\n  a: 1'", "can_apply").err,
              HasSubstr("add: ... (the step prints"));
  EXPECT_EQ(prepare("does_not_fit never", "can_apply").exit_code, 78);
  EXPECT_THAT(prepare("resource=r; find_drbd_file() { config=/r.res; }; drbdadm() { echo drbdsetup "
                      "net-options --shared-secret=open sesame; }; can_adjust",
                      "can_apply")
                  .err,
              AllOf(HasSubstr("would also do: drbdsetup net-options"), Not(HasSubstr("sesame"))));
}

TEST(InnerNetwork, CountsOnlyIfEveryNodeHasAnAddressOfItsOwnInIt) {
  std::map<std::string, NodeRoutes> nodes{
      {"atlas", {"2: eth0 inet 10.8.0.11/24 x\n3: wg0    inet 10.8.0.1/32 scope global\n"}},
      {"borg", {"3: wg0 inet 10.9.0.2/24 scope", "10.8.0.1 via 10.9.0.1 dev wg0 src 10.9.0.2"}},
      {"curie", {"", "10.8.0.1 dev tailscale0 table 52 src 10.8.0.3 uid 0 \\    cache\n"}}};
  const Argv members{"10.9.0.2", "10.8.0.1"};
  EXPECT_EQ(addresses_in_network(nodes, members),
            (Variables{{"atlas", "10.8.0.1"}, {"borg", "10.9.0.2"}, {"curie", "10.8.0.3"}}));
  for (const char* route : {"", "10.8.0.1 via 192.0.2.1 dev eth0 src 192.0.2.3",
                            "local 10.8.0.1 dev lo src 10.8.0.1", "10.8.0.1 dev wg0 src"}) {
    nodes["curie"].to_primary = route;
    EXPECT_THAT(addresses_in_network(nodes, members), IsEmpty()) << route;
  }
}

TEST(Remedy, SaysWhatTheClusterLacksAndWhatTheOwnerHasToSet) {
  Cluster cluster = four_nodes();
  EXPECT_THAT(step_for("second-ingress", cluster).unset, ElementsAre("service_address"));
  EXPECT_EQ(source_of_variable("line_kib_per_s"), "drbd.line_rate");
  cluster.nodes.erase(cluster.nodes.begin());
  cluster.service->pods.reset();
  cluster.service->units = {"cloud.service"};
  EXPECT_THAT(step_for("second-ingress", cluster).lacks, testing::Contains("second_ingress"));
  EXPECT_THAT(step_for("pod-follows-volume", cluster).lacks, testing::Contains("pods"));
  EXPECT_THAT(step_for("durable-uploads", cluster).lacks, IsEmpty());
}

TEST(Remedy, PacemakersStepsAreNotForAClusterWithDrbdsOwnQuorum) {
  Cluster cluster = four_nodes();
  EXPECT_TRUE(step_for("third-vote", cluster).fits());
  cluster.drbd->nodes.emplace_back("curie");
  EXPECT_THAT(step_for("third-vote", cluster).excluded_by, ElementsAre("tiebreaker"));
}

TEST(Remedy, AdviceIsInTheWordsOfItsFile) {
  const Remedies remedies = load_remedies().value();
  for (const Remedy& remedy : remedies.all) {
    const Text change = advice_of(remedy.name).change;
    ASSERT_THAT(remedy.change.german, Not(IsEmpty())) << remedy.name;
    EXPECT_THAT(change.english(), AllOf(HasSubstr(remedy.change.english), HasSubstr(remedy.name)));
    EXPECT_THAT(say(Language::german, change), HasSubstr(remedy.change.german));
  }
}

TEST(Remedy, TheFirstIngressStaysTheFirst) {
  const Cluster cluster = four_nodes();
  const Variables variables = variables_of(cluster, {{"service_address", "192.0.2.9"}}).value();
  const Remedy remedy = step_for("second-ingress", cluster).remedy;
  const Cluster after = cluster_after(remedy, cluster, variables);
  EXPECT_EQ(after.service->resolve_address, "192.0.2.9");
  EXPECT_FALSE(is_in_cluster_file(remedy, cluster, variables));
  EXPECT_TRUE(is_in_cluster_file(remedy, after, variables));
  EXPECT_EQ(variables_of(after, {})->at("ingress"), "curie");
  EXPECT_EQ(variables_of(after, {})->at("second_ingress"), "dirac");
}

TEST(Remedy, RefusesValuesThatAreNoWords) {
  const auto problem = [](const Variables& set) {
    return variables_of(four_nodes(), set).error().what;
  };
  EXPECT_THAT(problem({{"volume", "/srv/a\"b"}}),
              HasSubstr("cannot stand in a configuration file"));
  EXPECT_THAT(problem({{"witnes", "dirac"}}), HasSubstr("did you mean \"witness\""));
  EXPECT_THAT(problem({{"witness", "dirak"}}), HasSubstr("did you mean \"dirac\""));
  EXPECT_THAT(problem({{"service_address", "files.example"}}), HasSubstr("expected an IP address"));
}

TEST(Remedy, VariablesChooseTheWayThatFitsTheCluster) {
  Cluster cluster = four_nodes();
  const auto value = [&cluster](const char* name, const Variables& set = {},
                                const ToldByNodes& told = {}) {
    return variables_of(cluster, set, told).value().at(name);
  };
  EXPECT_EQ(value("durable_by"), "flush");
  EXPECT_EQ(value("durable_by", {{"mount_options", "sync"}}), "mount");
  EXPECT_EQ(value("entry"), "haproxy");
  EXPECT_EQ(value("entry", {}, {true}), "traefik");
  EXPECT_EQ(value("second_ingress", {}, {true, {"atlas", "borg", "curie"}}), "atlas");
  EXPECT_EQ(value("second_ingress", {}, {true, {"atlas", "curie", "dirac"}}), "dirac");
  EXPECT_EQ(value("second_ingress", {{"entry", "haproxy"}}, {true}), "dirac");
  cluster.nodes.back().power.kind = PowerConfig::Kind::netcup;
  EXPECT_EQ(value("hoster"), "none");
  cluster.nodes.front().power.kind = PowerConfig::Kind::netcup;
  EXPECT_EQ(value("hoster"), "netcup");
  cluster.service->client = {"folder"};
  EXPECT_EQ(value("durable_by"), "mount");
  EXPECT_THAT(variables_of(cluster, {{"entry", "trafik"}}).error().what,
              HasSubstr("did you mean \"traefik\""));
}

TEST(Remedy, APartCountsOnlyWhileItsConditionsHold) {
  Remedy remedy;
  remedy.cost = {"Some.", "Etwas."};
  remedy.parts = {{.on = {"primary"}, .script = "always.sh"},
                  {.on = {"tiebreaker"},
                   .script = "mount.sh",
                   .when = {{"durable_by", "mount"}, {"hoster", "none"}},
                   .cost = {"More.", ""},
                   .stops_service = true}};
  const auto fit = [](const Remedy& one, const Variables& set) {
    return fit_remedy(one, load_remedies().value(), variables_of(four_nodes(), set).value());
  };
  const Step without = fit(remedy, {});
  EXPECT_EQ(without.scripts.size(), 1U);
  EXPECT_EQ(without.remedy.cost.english, "Some.");
  EXPECT_FALSE(without.pause_service);
  EXPECT_THAT(fit(remedy, {{"durable_by", "mount"}}).lacks, ElementsAre("tiebreaker"));
  const Variables set{{"durable_by", "mount"}, {"tiebreaker", "curie"}};
  const Step with = fit(fit(remedy, set).remedy, set);  // a twin fits a step once more
  EXPECT_EQ(with.scripts.size(), 2U);
  EXPECT_EQ(with.remedy.cost.german, "Etwas. More.");
  EXPECT_TRUE(with.pause_service);
}

TEST(Remedy, AChoiceTakesAlongWhatItNeeds) {
  const Remedies remedies = load_remedies().value();
  EXPECT_THAT(choose_remedies(remedies, {"automatic-promotion"}, {"third-vote"}).value(),
              UnorderedElementsAre("automatic-promotion", "pod-follows-volume"));
  EXPECT_THAT(choose_remedies(remedies, {}, {"runbok"}).error().what, HasSubstr("\"runbook\""));
}

TEST(Remedy, AnOwnOneIsReadAsEditorsSaveItAndItsMistakesHaveAPlace) {
  const testing_support::TempFolder own;
  const std::filesystem::path folder = own.path() / "mine";
  ASSERT_TRUE(make_directories(folder));
  ASSERT_TRUE(write_file_atomic(folder / "a.sh", "\xEF\xBB\xBF#!/bin/sh\r\ncat <a.conf"));
  ASSERT_TRUE(write_file_atomic(folder / "a.conf", "$HOME\r\n"));
  const auto load = [&](const std::string& rest) {
    EXPECT_TRUE(write_file_atomic(folder / "remedy.yaml",
                                  "what: {en: a}\ncost: {en: b}\nproven_by: [c]\n" + rest));
    return load_remedies(own.path());
  };
  const Remedies read = load("order: 0\nparts: [{on: [primary], script: a.sh}]\n").value();
  EXPECT_EQ(run_sh({"sh"}, read.all.front().parts.front().text).out, "$HOME\n");
  const auto problem = [&](const std::string& rest) { return to_string(load(rest).error()); };
  EXPECT_THAT(problem("parts: [{on: [primery], script: a.sh}]\n"),
              AllOf(HasSubstr("remedy.yaml:4:15"), HasSubstr("did you mean \"primary\"")));
  EXPECT_THAT(problem("parts: [{on: [primary], script: b.sh}]\n"), HasSubstr("b.sh"));
  EXPECT_THAT(problem("parts: [{on: [primary], script: a.sh, when: {hoster: netkup}}]\n"),
              HasSubstr("did you mean \"netcup\""));
  EXPECT_THAT(problem("needs: [third-vote]\n"), HasSubstr("expected a higher order"));
}

}  // namespace
}  // namespace ernstfall::remedy_test
