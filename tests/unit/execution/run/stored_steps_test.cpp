// stored_steps_test: what `heal` finds of the steps in a run's folder.
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>

#include "harness/execution/run/recovery/heal.h"
#include "harness/execution/run/recovery/repair_steps.h"
#include "harness/execution/run/recovery/runbook_steps.h"
#include "harness/input/cluster/stored_cluster.h"
#include "tests/mocks/scheduler.h"
#include "tests/mocks/sim_nodes.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::stored_steps_test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

Cluster loadable(Cluster cluster) {
  for (Node& node : cluster.nodes) {
    node.address = "127.0.0.1";
    node.power.on = node.power.off = node.power.status = {"none"};
  }
  return cluster;
}

TEST(StoredSteps, HealTakesThemWholeAndLeavesNoSecretInTheRunFolder) {
  const sim::Scheduler time;
  const testing_support::TempFolder folder;
  sim::SimCluster sim{{"prod", "mirror"}};
  HealOptions options;
  options.world = &sim;
  const std::vector<OperatorStep> steps{{"flush", "mirror", {"mysqladmin", "-phush"}}};
  Cluster cluster = loadable(sim.cluster);
  cluster.runbook = Runbook{steps, steps};
  ASSERT_TRUE(store_cluster(folder.path(), cluster));
  const auto actions = runbook_actions(steps, sim.cluster).value();
  ASSERT_TRUE(store_whole_failback(folder.path(), actions));
  UndoEntry failback;
  failback.stage = UndoEntry::Stage::restore;
  failback.undo = {actions.front()};
  ASSERT_TRUE(Journal::open(folder.path())->record(Record::undo_planned, undo_to_json(failback)));
  const auto files_with_secret = [&folder] {
    Argv found;
    for (const auto& file : std::filesystem::directory_iterator(folder.path()))
      if (read_file(file).value().find("hush") != std::string::npos)
        found.push_back(fmt::format("{:o}", static_cast<int>(file.status().permissions())));
    return found;
  };
  EXPECT_THAT(files_with_secret(), ElementsAre("600", "600"));

  sim["mirror"].answer = [](const RemoteCommand&) { return ExecResult{1, "", "", "no: hush"}; };
  EXPECT_THAT(heal_run(folder.path(), options, {}).value().problems,
              Contains(HasSubstr("no: ***")));
  // Either twin is enough.
  ASSERT_TRUE(write_file_atomic(folder.path() / "private-journal.jsonl", "damaged"));
  sim["mirror"].answer = nullptr;
  sim["mirror"].log.clear();
  EXPECT_THAT(heal_run(folder.path(), options, {}).value().done, Contains(HasSubstr("-p***")));
  EXPECT_THAT(sim["mirror"].log, Contains("mysqladmin -phush"));
  EXPECT_THAT(files_with_secret(), ElementsAre());
}

TEST(StoredSteps, WhatARepairHasSuspendedIsResumedAlsoIfItFails) {
  const sim::Scheduler time;
  const testing_support::TempFolder folder;
  sim::SimCluster sim{{"prod", "mirror"}};
  ASSERT_TRUE(store_cluster(folder.path(), loadable(sim.cluster)));
  Journal journal = Journal::open(folder.path()).value();
  bool is_suspended = false;
  bool api_is_down = false;
  sim["prod"].answer = [&](const RemoteCommand& command) {
    const bool works = command.argv.front() == "flux" && !(api_is_down && is_suspended);
    if (works) is_suspended = command.argv[1] == "suspend";
    return ExecResult{works ? 0 : 1, "", "", ""};
  };
  const auto repair = [&] {
    return take_repair(*sim.set, journal,
                       {{"pause", "prod", {"flux", "suspend", "kustomization", "a"}},
                        {"restart", "prod", {"restart"}},
                        {"go on", "prod", {"flux", "resume", "kustomization", "a"}}},
                       [](const auto&...) {}, {});
  };
  EXPECT_FALSE(repair());
  EXPECT_FALSE(is_suspended);
  EXPECT_TRUE(read_journal(folder.path())->owes_nothing());

  api_is_down = true;
  EXPECT_FALSE(repair());
  EXPECT_TRUE(is_suspended);
  api_is_down = false;
  HealOptions options;
  options.world = &sim;
  EXPECT_TRUE(heal_run(folder.path(), options, {}).value().clean());
  EXPECT_FALSE(is_suspended);
}

}  // namespace
}  // namespace ernstfall::stored_steps_test
