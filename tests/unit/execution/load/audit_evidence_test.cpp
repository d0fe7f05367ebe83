// audit_evidence_test: when a refusal accuses the file, and when it accuses nobody.
#include "harness/execution/load/audit_evidence.h"

#include <gtest/gtest.h>

#include <random>

namespace ernstfall {
namespace {

TEST(AuditEvidence, RefusalsBetweenGoodControlsAreEnoughAfterSome) {
  AuditEvidence evidence(1);
  evidence.control_answered(true);
  for (int n = 0; n < AuditEvidence::kMinRefusals; ++n) {
    EXPECT_FALSE(evidence.is_enough_against(0));
    evidence.refused(0);
    evidence.refused(0);  // twice between two controls is once
    EXPECT_EQ(evidence.open_refusals(), 1U);
    evidence.control_answered(true);
    EXPECT_EQ(evidence.against(0), n + 1);
  }
  for (int n = 0; n < 5 && !evidence.is_enough_against(0); ++n) {
    evidence.refused(0);
    evidence.control_answered(true);
  }
  EXPECT_TRUE(evidence.is_enough_against(0));
}

TEST(AuditEvidence, NothingCountsWithoutAGoodControlOnBothSides) {
  AuditEvidence evidence(2);
  for (int n = 0; n < 50; ++n) {
    evidence.refused(0);
    evidence.control_answered(true);  // the service came back
    evidence.refused(1);
    evidence.control_answered(false);  // it went away
  }
  EXPECT_EQ(evidence.against(0), 0);
  EXPECT_EQ(evidence.against(1), 0);
}

TEST(AuditEvidence, ManyFilesAndAnUnsteadyServiceNeedMore) {
  const auto refusals_until_enough = [](std::size_t files, int refused_controls) {
    AuditEvidence evidence(files);
    for (int n = 0; n < refused_controls; ++n) evidence.control_answered(false);
    evidence.control_answered(true);
    while (!evidence.is_enough_against(0)) {
      evidence.refused(0);
      evidence.control_answered(true);
    }
    return evidence.against(0);
  };
  EXPECT_LT(refusals_until_enough(1, 0), refusals_until_enough(1000, 0));
  EXPECT_LT(refusals_until_enough(1000, 0), refusals_until_enough(1000, 10));
}

// Planted: no file is lost, and the service refuses every second request by chance.
TEST(AuditEvidence, AServiceThatRefusesAnythingNowAndThenLosesNothing) {
  constexpr std::size_t kFiles = 300;
  constexpr std::size_t kBatch = 8;
  int accused = 0;
  for (unsigned seed = 0; seed < 100; ++seed) {
    std::mt19937 random(seed);
    const auto is_read = [&random] { return random() % 2 == 0; };
    AuditEvidence evidence(kFiles);
    std::vector<std::size_t> open(kFiles);
    for (std::size_t i = 0; i < kFiles; ++i) open[i] = i;
    while (!open.empty()) {
      std::vector<std::size_t> refused;
      for (std::size_t i = 0; i < open.size(); ++i) {
        if (i % kBatch == 0) evidence.control_answered(is_read());
        if (is_read()) continue;
        evidence.refused(open[i]);
        refused.push_back(open[i]);
      }
      evidence.control_answered(is_read());
      open.clear();
      for (const std::size_t file : refused)
        if (evidence.is_enough_against(file))
          ++accused;
        else
          open.push_back(file);
    }
  }
  EXPECT_EQ(accused, 0);
}

}  // namespace
}  // namespace ernstfall
