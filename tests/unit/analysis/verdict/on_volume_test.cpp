// on_volume_test: what the looks at a node's mounts prove.
#include <gmock/gmock.h>

#include "harness/analysis/verdict/check.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall::on_volume_test {
namespace {

class OnVolume : public ::testing::Test {
 protected:
  // `process` is off the volume, unless it is empty.
  void look(double at, const std::string& process = "") {
    const std::string off = R"({"name":"uid","place":"/data","device":"/dev/vda1",)"
                            R"("volume":"/srv/cloud","process":")" +
                            process + R"("})";
    out_.event(out_.source("service.mounts", "prod"), at, kinds::kMounts,
               R"({"node":"prod","off":[)" + (process.empty() ? "" : off) + "]}");
  }
  CheckResult judge() {
    return run_check(kOnVolume,
                     {out_.finish(), mocks::two_node_cluster(), mocks::kill_prod_scenario(false)});
  }
  mocks::HistoryBuilder out_;
};

TEST_F(OnVolume, FailsWithNodePlaceAndDeviceEvenIfItEnds) {
  look(10, "70");
  look(16, "70");
  look(18);
  const CheckResult result = judge();
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_THAT(result.message.english(), testing::HasSubstr("on prod, its /data lay on /dev/vda1"));
}

TEST_F(OnVolume, StartsThatFailAtOnceAreOnlyNamed) {
  look(10, "70");
  look(20, "80");
  look(22);
  const CheckResult result = judge();
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_EQ(result.evidence.size(), 2U);
}

TEST_F(OnVolume, AStartWhoseEndNobodySawIsUnknown) {
  look(10, "70");
  look(100);
  EXPECT_EQ(judge().verdict, Verdict::unknown);
}

TEST_F(OnVolume, AStartAtTheEndOfAKilledRunIsUnknown) {
  look(10, "70");
  out_.history.truncated = true;
  EXPECT_EQ(judge().verdict, Verdict::unknown);
}

TEST_F(OnVolume, ANeighboursPodDoesNotCount) {
  out_.event(out_.source("k8s.pods"), 1, kinds::kKubernetesPod, R"({"uid":"uid","service":false})");
  look(10, "70");
  EXPECT_EQ(judge().verdict, Verdict::pass);
}

TEST_F(OnVolume, ASilentNodeIsUnknownAndAnOlderRunIsLeftOut) {
  look(10);
  out_.event(out_.source("service.mounts", "mirror"), 10, kinds::kMountsOpen, "{}");
  EXPECT_EQ(judge().verdict, Verdict::unknown);
  const mocks::SyntheticRun older = mocks::kill_prod();
  EXPECT_FALSE(kOnVolume.has_data({older.history, older.cluster, older.scenario}));
}

}  // namespace
}  // namespace ernstfall::on_volume_test
