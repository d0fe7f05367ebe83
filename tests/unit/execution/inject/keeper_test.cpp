// keeper_test: what the local dead-man does when the harness is silent.
#include "harness/execution/inject/keeper.h"

#include <gtest/gtest.h>

#include <fstream>

#include "harness/execution/inject/journal.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

class SilentHarness : public testing::Test {
 protected:
  SilentHarness() {
    const auto last = std::chrono::steady_clock::now() - std::chrono::seconds(10);
    std::ofstream(folder_.path() / "heartbeat") << last.time_since_epoch().count();
    record(Record::run_begin, {{"run_id", "20261223T082943Z-kill-prod"}, {"cluster", "homelab"}});
  }
  void record(Record kind, const nlohmann::json& fields = nlohmann::json::object()) {
    auto journal = Journal::open(folder_.path());
    ASSERT_TRUE(journal) << to_string(journal.error());
    const auto written = journal->record(kind, fields);
    ASSERT_TRUE(written) << to_string(written.error());
  }
  // How often it healed.
  int keep_with(Nanos timeout) {
    int healed = 0;
    const auto ended = keep(folder_.path(), timeout, [&]() -> Status {
      ++healed;
      return {};
    });
    EXPECT_TRUE(ended) << to_string(ended.error());
    return healed;
  }

 private:
  const testing_support::TempFolder folder_;
};

TEST_F(SilentHarness, InTheMiddleOfARunItIsHealedFor) {
  EXPECT_EQ(keep_with(std::chrono::seconds(5)), 1);
}

TEST_F(SilentHarness, AfterItsRunNobodyHeals) {
  record(Record::run_end);
  EXPECT_EQ(keep_with(std::chrono::seconds(5)), 0);
  EXPECT_EQ(keep_with(std::chrono::minutes(1)), 0);
}

}  // namespace
}  // namespace ernstfall
