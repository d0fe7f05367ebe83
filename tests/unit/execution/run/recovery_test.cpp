// recovery_test: the resync, the failback, the repair and accepted differences, through `heal`.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/execution/run/recovery/healing.h"
#include "harness/execution/run/recovery/runbook_steps.h"
#include "tests/mocks/fake_webdav.h"
#include "tests/mocks/sim_nodes.h"
#include "tests/mocks/sim_replicas.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using namespace std::chrono_literals;

TEST(ResyncEstimate, GivesPercentAndTimeLeft) {
  ResyncProgress resync;
  const SteadyTime start;
  EXPECT_FALSE(resync.take(start, 4ULL << 30U));
  EXPECT_EQ(resync.text(), "0 % of 4.0 GiB");
  EXPECT_TRUE(resync.take(start + 12min, 3ULL << 30U));
  EXPECT_EQ(resync.text(), "25 % of 4.0 GiB, about 36 min left");
  EXPECT_FALSE(resync.take(start + 13min, 4ULL << 30U));
  EXPECT_FALSE(resync.take(start + 25min, 3ULL << 30U)) << "it had been there before";
}

// After kill-prod-attended: prod was the Primary, and has power again.
class AfterTheUndo : public ::testing::Test {
 protected:
  AfterTheUndo() {
    sim_.service = &service_;
    sim_.cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
    primary_is("prod");
    record(Record::run_begin, {{"run_id", "r"}, {"cluster", "sim"}});
    record(Record::initial_state,
           {{"state", state_to_json(observe_replicas(*sim_.set, {"prod", "mirror"}, {})).dump()}});
    for (const auto& [name, node] : sim_.nodes)
      node->answer = [this, name = name](const RemoteCommand& command) {
        steps_.push_back(command.argv.front() + " on " + name);
        if (command.argv.front() == "promote") primary_is(name);
        after_step_();
        ExecResult done;
        done.exit_code = 0;
        return done;
      };
  }
  void record(Record kind, const nlohmann::json& fields) {
    EXPECT_TRUE(journal_.record(kind, fields));
  }
  void primary_is(const std::string& primary) {
    for (const auto& [name, node] : sim_.nodes)
      node->state_text = sim::replicas_text({{"r0", name == primary ? "Primary" : "Secondary"}}) +
                         "== marks\n== mounts\n" +
                         (name == primary ? "/dev/drbd0 /srv/cloud ext4 rw\n" : "");
  }
  void owe_failback() {
    primary_is("mirror");
    UndoEntry back;
    back.id = kRunbookUndoId;
    back.stage = UndoEntry::Stage::restore;
    back.undo = {RemoteAction{"stop", "mirror", {"stop"}},
                 RemoteAction{"promote", "prod", {"promote"}}};
    record(Record::undo_planned, undo_to_json(back));
  }
  void prod_resyncs(int kib, int kib_per_look) {
    left_kib_ = kib;
    sim_["prod"].witness = [this, kib_per_look](const auto& question, const auto&) -> Status {
      if (question.answered || left_kib_ == 0) return {};
      left_kib_ -= kib_per_look;
      sim_["prod"].state_text =
          sim::replicas_text({{"r0", "Secondary", left_kib_ > 0 ? "Inconsistent" : "UpToDate",
                               "UpToDate", left_kib_}});
      return {};
    };
  }
  void uploads_break(bool with_repair) {
    ServiceConfig& service = sim_.cluster.service.emplace();
    service.url = service_.url();
    service.user = mocks::FakeWebdav::kUser;
    service.password = {SecretRef::Kind::file, (folder_.path() / "secret").string()};
    service.timeout = 1min;
    EXPECT_TRUE(write_file_atomic(service.password.name, mocks::FakeWebdav::kPassword, 0600));
    record(Record::service_answered, {{"uploads", true}});
    service_.set_read_only(true);
    if (with_repair)
      sim_.cluster.runbook.emplace().repair = {{"restart", "{service-node}", {"restart"}}};
  }
  JournalState state() const { return *read_journal(folder_.path()); }
  HealReport heal() {
    const std::stop_token stop = stop_.get_token();
    Healing healing{*sim_.set, options_, stop};
    JournalState now = state();
    finish_recovery(healing, now, journal_);
    return healing.report;
  }

  sim::Scheduler time_;
  testing_support::TempFolder folder_;
  Journal journal_ = *Journal::open(folder_.path());
  sim::SimCluster sim_{{"prod", "mirror"}};
  mocks::FakeWebdav service_;
  HealOptions options_;
  std::stop_source stop_;
  std::vector<std::string> steps_;
  std::function<void()> after_step_ = [] {};
  int left_kib_ = 0;
};

TEST_F(AfterTheUndo, AStalledResyncLeavesTheServiceWhereItIs) {
  owe_failback();
  prod_resyncs(7000, 0);
  EXPECT_THAT(heal().problems, ElementsAre(HasSubstr("has made no progress")));
  EXPECT_THAT(steps_, IsEmpty());
  EXPECT_TRUE(state().has_open_undo());
  EXPECT_FALSE(state().is_pending());
}

TEST_F(AfterTheUndo, AnUnfinishedResyncIsPendingUntilTheNextHeal) {
  owe_failback();
  prod_resyncs(400'000, 1000);
  const std::time_t later_s = unix_now_s() + 12 * std::time_t{3600};
  Cluster closed;
  closed.guards.windows = {fmt::format("{0:02}:00-{0:02}:30", std::localtime(&later_s)->tm_hour)};
  options_ = {.by = Healer::night, .todays_cluster = &closed};
  EXPECT_THAT(heal().problems, ElementsAre(HasSubstr("7 % of 389.6 MiB")));
  EXPECT_THAT(steps_, IsEmpty());
  EXPECT_TRUE(state().is_pending());
  options_ = {};
  EXPECT_THAT(heal().problems, IsEmpty());
  EXPECT_FALSE(state().has_open_undo());
}

TEST_F(AfterTheUndo, TheFailbackGuardsItselfAndIsTakenOnce) {
  const auto go_back = [this] {
    return take_failback(*sim_.set, journal_, 0s, [](const auto&...) {}, {});
  };
  owe_failback();
  prod_resyncs(2000, 1000);
  EXPECT_FALSE(go_back());
  EXPECT_THAT(steps_, IsEmpty());
  EXPECT_TRUE(go_back());
  EXPECT_TRUE(go_back());
  EXPECT_EQ(steps_.size(), 2U);
}

TEST_F(AfterTheUndo, ALineThatDropsOnTheFailbackStopsIt) {
  owe_failback();
  after_step_ = [this] {
    sim_["prod"].state_text = sim::replicas_text({{"r0", "Secondary", "UpToDate", "DUnknown"}});
  };
  EXPECT_THAT(heal().problems, ElementsAre(HasSubstr("prod is not known to have current data")));
  EXPECT_THAT(steps_, ElementsAre("stop on mirror"));
}

TEST_F(AfterTheUndo, AStopDoesNotLeaveTheFailbackHalfDone) {
  owe_failback();
  after_step_ = [this] { stop_.request_stop(); };
  heal();
  EXPECT_THAT(steps_, ElementsAre("stop on mirror", "promote on prod"));
}

TEST_F(AfterTheUndo, OnlyAGoodStandbyTakesOver) {
  const auto allowed = [this](const char* disk, const Argv& command) {
    sim_["mirror"].state_text = sim::replicas_text({{"r0", "Secondary", disk, "DUnknown"}});
    return check_failover(*sim_.set, {{"promote", "mirror", command}}, {"prod"}, {}).has_value();
  };
  const Argv forced{"drbdadm", "primary", "--force", "r0"};
  EXPECT_TRUE(allowed("UpToDate", forced));
  EXPECT_TRUE(allowed("Consistent", {"drbdadm", "primary", "r0"}));
  for (const char* disk : {"Inconsistent", "Outdated", "Consistent", "Diskless"})
    EXPECT_FALSE(allowed(disk, forced)) << disk;
}

TEST_F(AfterTheUndo, BrokenUploadsAreRepairedWhereTheServiceIsWithoutWaitingForTheResync) {
  sim_.cluster.nodes.front().roles = {"drbd-primary"};
  owe_failback();
  prod_resyncs(600'000, 1000);
  uploads_break(true);
  after_step_ = [this] { service_.set_read_only(false); };
  EXPECT_THAT(heal().problems, IsEmpty());
  EXPECT_THAT(steps_, ElementsAre("restart on mirror", "stop on mirror", "promote on prod"));
}

TEST_F(AfterTheUndo, NeitherARepairNorALostFailbackResumesWhatTheOwnerHadSuspended) {
  record(Record::initial_state,
         {{"state", state().initial_state}, {"found", {{"kustomization/flux-system/a", 0}}}});
  uploads_break(true);
  Runbook& runbook = *sim_.cluster.runbook;
  runbook.repair = {{"pause", "prod", {"flux", "suspend", "kustomization", "a"}},
                    {"restart", "prod", {"restart"}},
                    {"go on", "prod", {"flux", "resume", "kustomization", "a"}}};
  runbook.steps = runbook.restore = {runbook.repair.back(), {"back", "prod", {"promote"}}};
  record(Record::undoing, {{"id", kRunbookUndoId}});
  after_step_ = [this] { service_.set_read_only(steps_.size() < 3); };
  EXPECT_THAT(heal().problems, IsEmpty());
  EXPECT_THAT(steps_, ElementsAre("promote on prod", "flux on prod", "restart on prod"));
}

TEST_F(AfterTheUndo, AMaskIsNeverRunInPlaceOfASecret) {
  primary_is("mirror");
  sim_.cluster.runbook.emplace().steps = {{"go", "mirror", {"promote"}}};
  sim_.cluster.runbook->restore = {{"stop", "mirror", {"stop"}},
                                   {"promote", "prod", {"promote", "{masked}"}}};
  record(Record::undoing, {{"id", kRunbookUndoId}});
  EXPECT_THAT(heal().problems, ElementsAre(HasSubstr("{masked} in place of an argument")));
  EXPECT_THAT(steps_, IsEmpty());
}

TEST_F(AfterTheUndo, AServiceThatWorksIsNotRepaired) {
  uploads_break(true);
  service_.set_read_only(false);
  EXPECT_THAT(heal().done, Contains("users are served"));
  EXPECT_THAT(steps_, IsEmpty());
}

TEST_F(AfterTheUndo, NoServiceIsStartedWithoutItsVolume) {
  uploads_break(true);
  sim_["prod"].state_text = sim::replicas_text({{"r0", "Primary"}});
  EXPECT_THAT(heal().problems, Contains(HasSubstr("/srv/cloud is not mounted on prod")));
  EXPECT_THAT(steps_, IsEmpty());
}

TEST_F(AfterTheUndo, AnEmergencyLastsUntilUsersAreServedAndCannotBeAccepted) {
  uploads_break(false);
  options_.accept = "it is late";
  EXPECT_THAT(heal().problems, ElementsAre(HasSubstr("EMERGENCY")));
  EXPECT_TRUE(state().has_open_undo());
  service_.set_read_only(false);
  EXPECT_THAT(heal().problems, IsEmpty());
  EXPECT_FALSE(state().has_open_undo());
}

TEST_F(AfterTheUndo, ADifferenceCanBeAcceptedButOurOwnMarkCannot) {
  primary_is("mirror");
  EXPECT_TRUE(heal().may_be_accepted);
  options_.accept = "mirror stays Primary";
  sim_["prod"].state_text += "== marks\n/run/ernstfall\n";
  EXPECT_THAT(heal().problems, Contains(HasSubstr("/run/ernstfall")));
  EXPECT_TRUE(state().has_open_undo());
  primary_is("mirror");
  EXPECT_THAT(heal().done, Contains(HasSubstr("accepted: mirror: drbd")));
  EXPECT_FALSE(state().has_open_undo());
  EXPECT_THAT(*read_file(folder_.path() / "journal.jsonl"), HasSubstr("mirror stays Primary"));
}

}  // namespace
}  // namespace ernstfall
