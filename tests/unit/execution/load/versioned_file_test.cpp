// versioned_file_test: an overwritten file on the fake service, with planted defects.
#include "harness/execution/load/versioned_file.h"

#include "probes/service_folder.h"
#include "tests/unit/execution/load/ledger_testing.h"

namespace ernstfall {
namespace {

class VersionedFileTest : public load_testing::LedgerTest {
 protected:
  void start_file(Nanos pause = std::chrono::milliseconds(2)) {
    ASSERT_TRUE(make_service_folder(*http_, *cluster_.service, load_testing::kRunId,
                                    retry_limits(cluster_, spec_.timeout), {}));
    file_ = *VersionedFile::start(*history_, *http_, *cluster_.service, load_testing::kRunId,
                                  "versions", spec_, pause);
  }
  bool reaches(LedgerStep step, std::size_t wanted) const {
    return load_testing::eventually(std::chrono::seconds(60),
                                    [&] { return count(step) >= wanted; });
  }
  Verdict audited() {
    file_->audit(Deadline::after(std::chrono::minutes(1)), {});
    return run_check(kStaleReads, {recorded(), cluster_, Scenario()}).verdict;
  }

  std::unique_ptr<VersionedFile> file_;
};

TEST_F(VersionedFileTest, TheAuditReadsTheLastVersion) {
  start_file(std::chrono::hours(1));
  ASSERT_TRUE(reaches(LedgerStep::acknowledged, 1));
  EXPECT_EQ(audited(), Verdict::pass);
  EXPECT_EQ(service_.content(std::string(load_testing::kRunFolder) + "/versions"),
            ledger_body(load_testing::kRunId, "versions", 0, spec_.size_bytes));
}

TEST_F(VersionedFileTest, FindsADroppedOverwrite) {
  service_.drop_every(3);
  start_file();
  ASSERT_TRUE(reaches(LedgerStep::acknowledged, 5));
  EXPECT_EQ(audited(), Verdict::fail);
}

TEST_F(VersionedFileTest, ErrorsAndLateWritesRaiseNoAlarm) {
  spec_.timeout = std::chrono::milliseconds(200);
  start_file();
  ASSERT_TRUE(reaches(LedgerStep::found, 2));
  service_.set_frozen(true);
  ASSERT_TRUE(reaches(LedgerStep::indeterminate, 3));
  service_.set_frozen(false);
  service_.fail_every(5);
  ASSERT_TRUE(reaches(LedgerStep::acknowledged, count(LedgerStep::acknowledged) + 10));
  EXPECT_EQ(audited(), Verdict::pass);
}

TEST_F(VersionedFileTest, IsNotOverwrittenWhileItIsProcessed) {
  service_.set_processing("versions", -1);
  start_file();
  ASSERT_TRUE(
      load_testing::eventually(std::chrono::seconds(60), [&] { return service_.requests() > 10; }));
  EXPECT_EQ(count(LedgerStep::invoked), 1U);
  EXPECT_FALSE(kStaleReads.has_data({recorded(), cluster_, Scenario()}));
}

TEST_F(VersionedFileTest, SlowsDownWithTheLedger) {
  EXPECT_EQ(VersionedFile::pause_for(spec_), std::chrono::seconds(1));
  spec_.rate_hz = 0.5;
  EXPECT_EQ(VersionedFile::pause_for(spec_), std::chrono::seconds(10));
}

}  // namespace
}  // namespace ernstfall
