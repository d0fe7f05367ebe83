// storage_trouble_test: a report begins with a volume that is dead, and with the quorum that it
// died of.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "harness/analysis/run/run_report.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;

// prod is cut off from both others; what its DRBD 9.3 said then was recorded.
class CutOff : public ::testing::Test {
 protected:
  CutOff() {
    run_.cluster = mocks::kill_prod().cluster;
    run_.cluster.drbd = DrbdConfig{"r0", {"prod", "mirror", "load"}};
    const SourceId drbd = out_.source("drbd.state", "prod");
    out_.event(drbd, 1, kinds::kDrbdStreamOpen);
    std::ifstream file("tests/golden/drbd-9.3/events2.prod.txt");
    double at_s = 1;
    for (std::string line; std::getline(file, line);)
      out_.event(drbd, at_s += 0.1, kinds::kDrbdLine, line);
    end_s_ = at_s;
  }
  void volume_dies() {
    out_.journal("prod", end_s_, "", "", "Aborting journal on device drbd0-8.", true);
    out_.run_event(
        end_s_ + 1, kinds::kResidue,
        R"({"node":"prod","section":"refused-writes","was":"nothing","is":"/srv/cloud: Input/output error"})");
  }
  RunReport report() {
    run_.history = out_.history;
    return assemble({run_.history, run_.cluster, run_.scenario, 1, false, "", {}});
  }
  mocks::HistoryBuilder out_;
  mocks::SyntheticRun run_;
  double end_s_ = 0;
};

TEST_F(CutOff, LostQuorumIsReportedFirst) {
  const RunReport made = report();
  EXPECT_THAT(made.storage.without_quorum, testing::ElementsAre("prod"));
  EXPECT_THAT(made.storage.refusing, IsEmpty());
  EXPECT_THAT(made.why.english(), StartsWith("prod lost DRBD's quorum while it was Primary"));
}

TEST_F(CutOff, AVolumeThatDidNotSurviveItIsNamedWithWhatHelps) {
  volume_dies();
  EXPECT_THAT(report().why.english(),
              AllOf(StartsWith("prod lost DRBD's quorum"), HasSubstr("aborted its journal"),
                    HasSubstr("(/srv/cloud: Input/output error)"), HasSubstr("mount it again")));
}

TEST_F(CutOff, OtherResidueIsNoDeadVolume) {
  out_.run_event(end_s_, kinds::kResidue,
                 R"({"node":"prod","section":"qdisc","was":"nothing","is":"qdisc netem"})");
  EXPECT_THAT(report().why.english(), Not(HasSubstr("rejects writes")));
}

// DRBD 8.4 knows no quorum.
TEST(StorageTroubleTest, AResourceWithoutQuorumCannotLoseIt) {
  const mocks::SyntheticRun run = mocks::kill_prod();
  const RunReport made = assemble({run.history, run.cluster, run.scenario, 1, false, "", {}});
  EXPECT_THAT(made.storage.without_quorum, IsEmpty());
  EXPECT_THAT(made.why.english(), Not(HasSubstr("quorum")));
}

}  // namespace
}  // namespace ernstfall
