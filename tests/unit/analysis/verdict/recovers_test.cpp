// recovers_test: which repairs of a sweep count against its faults.
#include <gtest/gtest.h>

#include "harness/analysis/verdict/check.h"
#include "harness/foundation/core/json.h"
#include "tests/mocks/history_builder.h"

namespace ernstfall::recovers_test {
namespace {

// Cuts begin at 10 and 100 s, and a failback lies between them, at 50 s.
Verdict with_repair_at(double at_s) {
  mocks::HistoryBuilder out;
  out.run_event(1, kinds::kSeries, R"({"steps": 2})");
  for (const int index : {0, 1}) {
    const double cut_s = 10 + (90 * index);
    const Json fault{{"fault", "net.drop"},
                     {"node", "prod"},
                     {"index", index},
                     {"step", index},
                     {"effect_from_ns", mocks::seconds_ns(cut_s)}};
    for (const auto kind : {kinds::kFaultIntended, kinds::kFaultApplied, kinds::kFaultConfirmed})
      out.run_event(cut_s, kind, fault.dump());
  }
  out.run_event(50, kinds::kOperatorRestore, R"({"state": "begin"})");
  out.run_event(at_s, kinds::kOperatorRepair, R"({"state": "begin"})");
  return run_check(kRecovers, {out.finish(), {}, {}}).verdict;
}

TEST(Recovers, ARepairDuringAFailbackIsNotTheFaultsDoing) {
  EXPECT_EQ(with_repair_at(30), Verdict::fail);
  EXPECT_NE(with_repair_at(60), Verdict::fail);
  EXPECT_EQ(with_repair_at(120), Verdict::fail);
}

}  // namespace
}  // namespace ernstfall::recovers_test
