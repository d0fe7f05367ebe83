// power_cuts_test: what many cuts on copies make of a protected fault and of a rehearsal.
#include "harness/analysis/verdict/power_cuts.h"

#include <gmock/gmock.h>

#include "harness/analysis/verdict/rehearsal.h"
#include "harness/foundation/lang/stored.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall::power_cuts_test {
namespace {

using testing::HasSubstr;
using testing::Not;

// Fifty writes that all survive on the cluster.
class CutsOnCopies : public testing::Test {
 public:
  CutsOnCopies() {
    for (std::uint64_t seq = 1; seq <= 50; ++seq) {
      out.ledger(seq, LedgerStep::acknowledged, 0.1 * static_cast<double>(seq), 201);
      out.ledger(seq, LedgerStep::found, 100, 200);
    }
  }

  void add(Json fields) {
    fields.update({{"node", "mirror"}, {"earlier", Json(json_of(earlier))}});
    out.run_event(5.5, kinds::kCutOnCopy, fields.dump());
  }
  void add_read(int copies, const Json& bad = Json::array()) {
    for (int copy = 0; copy < copies; ++copy)
      add({{"from_ns", 0},
           {"cut_ns", mocks::seconds_ns(5.5)},
           {"bad", bad},
           {"takes_uploads", true}});
  }
  void add_loss() {
    mocks::HistoryBuilder same;
    same.ledger(1, LedgerStep::acknowledged, 1);
    const SourceId source = same.finish().ledger.front().source;
    add_read(1, Json::array({{source, 50, static_cast<int>(LedgerStep::lost)}}));
  }

  CheckResult protected_fault() {
    out.run_event(
        7, kinds::kFaultConfirmed,
        R"({"fault":"node.power-off","node":"prod","index":0,"effect_from_ns":6000000000})");
    out.run_event(8, kinds::kDiscarded, R"({"node":"prod"})");
    const History history = out.finish();
    const Cluster cluster = mocks::two_node_cluster();
    const Scenario scenario = mocks::kill_prod_scenario(false);
    return run_check(*find_check("rpo"), {history, cluster, scenario});
  }
  RehearsalResult rehearsal(const char* service = "pass") {
    for (const std::string step : {"generation", "copy", "mount", "service", "files", "fsck"}) {
      const Json fields{{"node", "mirror"},
                        {"step", step},
                        {"what", step},
                        {"verdict", step == "service" ? service : "pass"}};
      out.run_event(9, kinds::kRehearsalStep, fields.dump());
    }
    const History history = out.finish();
    RunFacts facts = read_facts(history);
    facts.faults.emplace_back().traits = {FaultTrait::rehearsal};
    facts.faults.back().node = "mirror";
    return judge_rehearsals(history, facts, {}).at(0);
  }
  void add_old_failed_start(const std::string& reason) {
    add(put_message("why", {Msg::cut_no_start, {inner(Text(reason))}}, {}));
  }

  mocks::HistoryBuilder out;
  CutTally earlier;
};

TEST_F(CutsOnCopies, NineteenProveNothing) {
  add_read(19);
  const CheckResult result = protected_fault();
  EXPECT_EQ(result.verdict, Verdict::unknown);
  EXPECT_THAT(result.message.english(), HasSubstr("only 19 power cuts were tried"));
}

TEST_F(CutsOnCopies, ThoseOfEarlierRunsCountTowardsTwenty) {
  earlier.whole = 19;
  add_read(1);
  const CheckResult result = protected_fault();
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_THAT(result.message.english(),
              HasSubstr("none of 20 power cuts on copies did harm, so fewer than one in 7"));
}

TEST_F(CutsOnCopies, TheWorstOneGivesTheFigure) {
  add_read(12);
  add_loss();
  add_read(12);
  const CheckResult result = protected_fault();
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_THAT(result.message.english(), HasSubstr("1 of 50 acknowledged writes was lost"));
}

TEST_F(CutsOnCopies, AnEarlierLossIsNotOutweighed) {
  earlier = {.whole = 98, .uploads_lost = 1};
  add_read(1);
  const CheckResult result = protected_fault();
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_THAT(result.message.english(),
              HasSubstr("1 of 100 power cuts on copies lost uploads (in an earlier run"));
}

TEST_F(CutsOnCopies, AFailedStartFailsAProtectedFaultThoughNoFileWasRead) {
  add({{"no_start", "panic: zeros"}});
  const CheckResult result = protected_fault();
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_THAT(result.message.english(), HasSubstr("unable to start: panic: zeros"));
}

TEST_F(CutsOnCopies, AFailedStartFailsARehearsalAndLeads) {
  add_read(18);
  add_loss();
  add({{"no_start", "panic: zeros"}});
  const RehearsalResult result = rehearsal();
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_THAT(result.summary.english(),
              testing::ContainsRegex("UTC: 1 of 20 power cuts on copies left the service unable to "
                                     "start: panic: zeros.*1 of 20 .* lost uploads"));
}

TEST_F(CutsOnCopies, AnEarlierFailedStartFailsARehearsalToo) {
  earlier = {.whole = 19, .does_not_start = 1};
  add_read(3);
  const RehearsalResult result = rehearsal();
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_THAT(result.summary.english(), Not(HasSubstr("would lose 0")));
}

TEST_F(CutsOnCopies, AFailedStartCountsThoughTheRunEndsBeforeItsFlushedCopy) {
  add({{"no_start", "panic: zeros"}});
  const History history = out.finish();
  const Cluster cluster = mocks::two_node_cluster();
  const Scenario scenario = mocks::kill_prod_scenario(false);
  EXPECT_EQ(run_check(*find_check("rehearsal"), {history, cluster, scenario}).verdict,
            Verdict::fail);
}

TEST_F(CutsOnCopies, LostUploadsDoNotFailARehearsal) {
  add_loss();
  EXPECT_EQ(rehearsal().verdict, Verdict::pass);
}

TEST_F(CutsOnCopies, ACrashThatRelease200CalledUnknownFailsItsRehearsal) {
  add_old_failed_start("panic: runtime error");
  EXPECT_EQ(rehearsal().verdict, Verdict::fail);
}

TEST_F(CutsOnCopies, ASlowStartThatRelease200RecordedDoesNot) {
  add_old_failed_start("it was still starting after 60 s (start_max)");
  EXPECT_EQ(rehearsal().verdict, Verdict::pass);
}

TEST_F(CutsOnCopies, NorDoesItsCrashIfTheFlushedCopyShowsNothing) {
  add_old_failed_start("panic: runtime error");
  EXPECT_EQ(rehearsal("unknown").verdict, Verdict::unknown);
}

}  // namespace
}  // namespace ernstfall::power_cuts_test
