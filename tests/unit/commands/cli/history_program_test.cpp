// history_program_test: what `ernstfall history` prints, of damaged histories as well.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/history/history.h"
#include "harness/foundation/process/process.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using program_testing::Program;
using ::testing::AllOf;
using ::testing::Each;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::SizeIs;

// A run folder of which only the history matters.
class HistoryProgram : public Program {
 protected:
  void SetUp() override {
    auto writer = HistoryWriter::create(elsewhere_.path() / "history", "run-1", RunClock{});
    ASSERT_TRUE(writer) << to_string(writer.error());
    const SourceId run = *(*writer)->define_source({0, "run", "run", "", 0, 0});
    const SourceId probe = *(*writer)->define_source({0, "webdav.write", "webdav.write", "", 5, 6});
    ASSERT_TRUE((*writer)->append(Event{run, 10, "run.phase", R"({"phase":"baseline"})"}));
    ASSERT_TRUE((*writer)->append(Sample{probe, 1, 2, 30, Outcome::ok, 201, "caf\xE9"}));
    ASSERT_TRUE((*writer)->append(Sample{probe, 6, 7, 8, Outcome::timeout, -28, ""}));
    ASSERT_TRUE((*writer)->append(LedgerRecord{probe, 3, LedgerStep::acknowledged, 20, 201, ""}));
    ASSERT_TRUE((*writer)->close());
  }
  std::vector<Json> lines(const std::string& out) {
    std::vector<Json> all;
    for (const std::string& line : split(trim(out), '\n'))
      if (!line.empty()) all.push_back(Json::parse(line, nullptr, false));
    return all;
  }
  Argv command(const Argv& more = {}) {
    Argv argv{"history", elsewhere_.path().string()};
    argv.insert(argv.end(), more.begin(), more.end());
    return argv;
  }
  fs::path segment() {
    for (const auto& entry : fs::directory_iterator(elsewhere_.path() / "history"))
      return entry.path();
    return {};
  }
};

TEST_F(HistoryProgram, PrintsEverythingInOrderOfTime) {
  const ProcessResult result = run(command());
  EXPECT_EQ(result.exit_code, 0) << result.err;
  const std::vector<Json> all = lines(result.out);
  ASSERT_EQ(all.size(), 7U) << result.out;
  EXPECT_THAT(all, Each(::testing::Truly([](const Json& j) { return j.is_object(); })));
  EXPECT_EQ(all[0]["run_id"], "run-1");
  EXPECT_EQ(all[2]["name"], "webdav.write");
  EXPECT_EQ(all[2]["period_ns"], 5);
  EXPECT_EQ(all[3]["ended_ns"], 8);
  EXPECT_EQ(all[3]["outcome"], "timeout");
  EXPECT_EQ(all[3]["code"], -28);
  EXPECT_EQ(all[4]["kind"], "run.phase");
  EXPECT_EQ(all[4]["text"], R"({"phase":"baseline"})");
  EXPECT_EQ(all[5]["step"], "acknowledged");
  EXPECT_EQ(all[5]["seq"], 3);
  EXPECT_EQ(all[6]["ended_ns"], 30);
}

TEST_F(HistoryProgram, SelectsByKindAndSource) {
  EXPECT_THAT(lines(run(command({"--kind", "samples"})).out), SizeIs(2));
  EXPECT_THAT(lines(run(command({"--kind", "events"})).out), SizeIs(1));
  EXPECT_THAT(lines(run(command({"--kind", "ledger", "--source", "run"})).out), IsEmpty());
  EXPECT_THAT(lines(run(command({"--kind", "ledger", "--source", "webdav.write"})).out), SizeIs(1));
  const ProcessResult unknown = run(command({"--source", "webdav.wrote"}));
  EXPECT_EQ(unknown.exit_code, 64);
  EXPECT_THAT(unknown.err, HasSubstr("did you mean \"webdav.write\"?"));
}

TEST_F(HistoryProgram, ACutHistoryIsPrintedAsFarAsItGoes) {
  fs::resize_file(segment(), fs::file_size(segment()) - 3);
  const ProcessResult result = run(command());
  EXPECT_EQ(result.exit_code, 2);
  EXPECT_THAT(lines(result.out), SizeIs(6));
  EXPECT_THAT(result.err, AllOf(HasSubstr("cut inside a record"), HasSubstr("missing")));
}

TEST_F(HistoryProgram, ADamagedHistoryIsNeverPrintedAsWhole) {
  std::string bytes = *read_file(segment());
  bytes[bytes.size() / 2] = static_cast<char>(bytes[bytes.size() / 2] ^ 0x40);
  ASSERT_TRUE(write_file_atomic(segment(), bytes));
  const ProcessResult result = run(command());
  EXPECT_EQ(result.exit_code, 2);
  EXPECT_LT(lines(result.out).size(), 7U);
  EXPECT_THAT(result.err, HasSubstr("missing"));
  fs::resize_file(segment(), 5);
  const ProcessResult nothing = run(command());
  EXPECT_EQ(nothing.exit_code, 2);
  EXPECT_EQ(nothing.out, "");
  EXPECT_THAT(nothing.err, Not(IsEmpty()));
}

}  // namespace
}  // namespace ernstfall
