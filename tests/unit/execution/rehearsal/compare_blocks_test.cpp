// compare_blocks_test: two disks in memory, compared over several nights.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/execution/rehearsal/replicas.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::compare_blocks_test {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

constexpr std::uint64_t kKib = 1024;
constexpr std::uint64_t kDiskBytes = 4096 * kKib;
constexpr std::int64_t kNightS = 86400;

Extent extent_in(const std::string& word) {
  const Argv numbers = split(word, ':');
  return {std::stoull(numbers[0]), std::stoull(numbers[1])};
}

class TwoDisks : public ::testing::Test {
 protected:
  // Each night starts from the file that the one before it left.
  std::string night(std::uint64_t bytes = kDiskBytes) {
    now_s_ += kNightS;
    Coverage coverage = load_coverage(file_).value();
    status_ = compare_blocks(replicas_, {Deadline::after(std::chrono::hours(1)), bytes, now_s_},
                             coverage);
    coverage.expire(now_s_);
    EXPECT_TRUE(save_coverage(file_, coverage));
    numbers_ = coverage_numbers(coverage, now_s_);
    const Result<Text> verdict = judge_coverage(coverage, now_s_);
    if (verdict) return "pass: " + verdict->english();
    return (verdict.error().code == Errc::corrupt ? "fail: " : "unknown: ") + verdict.error().what;
  }

  Argv used(std::uint64_t from, std::uint64_t until, std::uint64_t left) const {
    Argv lines;
    std::uint64_t next = std::min<std::uint64_t>(until, primary_.size());
    std::uint64_t all = 0;
    for (const BlockDifference& one : layout_) {
      all += one.extent.bytes;
      const std::uint64_t begin = std::max(from, one.extent.offset);
      const std::uint64_t end = std::min({one.extent.end(), next, begin + left});
      if (begin >= end) continue;
      lines.push_back(fmt::format("{}:{}", begin, end - begin));
      left -= end - begin;
      if (left == 0) next = end;
    }
    lines.push_back(fmt::format("{} {} {}", next, primary_.size(), all));
    return lines;
  }

  Argv owners(std::span<const std::string> ranges) const {
    Argv lines;
    for (const std::string& range : ranges)
      for (const BlockDifference& one : layout_) {
        const std::uint64_t begin = std::max(extent_in(range).offset, one.extent.offset);
        const std::uint64_t end = std::min(extent_in(range).end(), one.extent.end());
        if (begin < end && one.file != "unwritten")
          lines.push_back(fmt::format("{}:{}:{}", begin, end - begin, one.file));
      }
    lines.emplace_back("end");
    return lines;
  }

  NodeCall node(const std::string& disk) {
    return [this, &disk](std::string_view, const Argv& call) -> Result<Argv> {
      if (call[0] == "flush") return Argv();
      if (call[0] == "ask_file_system" && call[3] == "owners")
        return owners(std::span(call).subspan(5));
      if (call[0] == "ask_file_system")
        return used(std::stoull(call[4]), std::stoull(call[5]), std::stoull(call[6]));
      Argv hashes;
      for (const std::string& piece : std::span(call).subspan(3)) {
        std::string read;
        for (const std::string& word : split(piece, ',')) {
          const Extent extent = extent_in(word);
          read += disk.substr(extent.offset, extent.bytes);
          if (&disk == &primary_ && extent.offset < busy_.end() && busy_.offset < extent.end())
            read += std::to_string(++writes_);
        }
        hashes.push_back(sha256_hex(read));
      }
      return hashes;
    };
  }

  std::string primary_ = std::string(kDiskBytes, 'a');
  std::string standby_ = primary_;
  std::vector<BlockDifference> layout_{{{0, 512 * kKib}, ""},
                                       {{1024 * kKib, 512 * kKib}, "/cloud/a: b.jpg"},
                                       {{1536 * kKib, 1536 * kKib}, "/cloud/film"},
                                       {{3584 * kKib, 512 * kKib}, "unwritten"}};
  Extent busy_;  // changes between any two readings
  int writes_ = 0;
  Replicas replicas_{node(primary_), node(standby_), {}};
  testing_support::TempFolder folder_;
  std::filesystem::path file_ = folder_.path() / "compared.json";
  std::int64_t now_s_ = 0;
  Status status_;
  nlohmann::json numbers_;
};

TEST_F(TwoDisks, EachNightGoesOnWhereTheLastOneEnded) {
  EXPECT_EQ(night(1024 * kKib), "unknown: only 33 % of the 3.0 MiB in use were compared so far");
  EXPECT_THAT(night(1024 * kKib), StartsWith("unknown: only 66 %"));
  EXPECT_FALSE(numbers_.contains("round_ns"));
  for (int more = 0; more < 4; ++more)
    EXPECT_THAT(night(1024 * kKib),
                StartsWith("pass: every block in use was compared within the last 3 nights"));
  EXPECT_EQ(numbers_["compared_bytes"], 1024 * kKib);
}

TEST_F(TwoDisks, ANightGoesRoundOnceAtMost) {
  night(1024 * kKib);
  EXPECT_THAT(night(10 * kDiskBytes), StartsWith("pass: all 3.0 MiB in use are equal"));
  EXPECT_EQ(numbers_["compared_bytes"], 3072 * kKib);
}

TEST_F(TwoDisks, OnlyWhatWasComparedIsCalledEqual) {
  night();
  Coverage coverage = load_coverage(file_).value();
  coverage.used_bytes += 1024 * kKib;  // as a file system counts data that it has yet to write
  EXPECT_THAT(judge_coverage(coverage, now_s_).value().english(),
              StartsWith("all 3.0 MiB in use are equal"));
}

TEST_F(TwoDisks, AnOldComparisonOrAGrownDiskIsNoLongerWhole) {
  night();
  now_s_ += 40 * kNightS;
  EXPECT_THAT(night(1024 * kKib), StartsWith("unknown: only 33 %"));
  night();
  primary_ += primary_;
  standby_ = primary_;
  EXPECT_THAT(night(4 * kKib), StartsWith("unknown: only 99 %"));
}

TEST_F(TwoDisks, AnAlteredByteIsFoundWithinARoundAndStaysUntilItIsRepaired) {
  standby_[1500 * kKib] = 'b';
  EXPECT_THAT(night(512 * kKib), StartsWith("unknown"));
  const std::string found = night(512 * kKib);
  EXPECT_THAT(found, StartsWith("fail: 4.0 KiB differ in /cloud/a: b.jpg, although"));
  EXPECT_EQ(night(512 * kKib), found);
  standby_ = primary_;
  EXPECT_THAT(night(512 * kKib), StartsWith("unknown: only 66 %"));
}

TEST_F(TwoDisks, WideDamageNamesOnlyTheFilesThatItHits) {
  standby_.replace(1536 * kKib, 1536 * kKib, 1536 * kKib, 'b');
  EXPECT_THAT(night(), StartsWith("fail: 1.5 MiB differ in /cloud/film, although"));
}

TEST_F(TwoDisks, DamageOutsideFilesIsGivenByItsOffset) {
  standby_[9000] = 'b';
  EXPECT_THAT(night(), HasSubstr("from byte 8192 on, where no file was found"));
}

TEST_F(TwoDisks, BlocksWithoutDataMayDiffer) {
  standby_[600 * kKib] = standby_[3600 * kKib] = 'b';
  EXPECT_THAT(night(), StartsWith("pass"));
}

TEST_F(TwoDisks, ABusyBlockIsNoDefectAndHidesNone) {
  busy_ = {0, 4 * kKib};
  EXPECT_THAT(night(), StartsWith("pass"));
  standby_[5000] = 'b';
  EXPECT_THAT(night(), StartsWith("fail: 4.0 KiB differ from byte 4096"));
}

TEST_F(TwoDisks, AWideBusyAreaIsNotCalledEqual) {
  busy_ = {0, kDiskBytes};
  EXPECT_THAT(night(), ::testing::AllOf(StartsWith("unknown"), HasSubstr("kept changing")));
}

TEST_F(TwoDisks, SilenceNeitherProvesNorRepairs) {
  const NodeCall silent = [](std::string_view, const Argv&) { return Argv(); };
  const NodeCall answering = std::exchange(replicas_.standby, silent);
  EXPECT_EQ(night(), "unknown: users' files were not compared");
  EXPECT_FALSE(status_);
  replicas_.standby = answering;
  standby_[9000] = 'b';
  night();
  replicas_.standby = silent;
  EXPECT_THAT(night(), StartsWith("fail"));
}

TEST_F(TwoDisks, AFileOfAnotherFormatIsNotTakenForAnEmptyOne) {
  for (const char* text : {"", "{\"format\": 2}", "{\"format\": 1"}) {
    ASSERT_TRUE(write_file_atomic(file_, text));
    EXPECT_FALSE(load_coverage(file_)) << text;
  }
}

TEST_F(TwoDisks, TheFirstFormatStillOpens) {
  ASSERT_TRUE(write_file_atomic(file_, R"({"format": 1, "device_bytes": 4194304,
    "used_bytes": 3145728, "next_offset_bytes": 2097152,
    "stretches": [{"offset_bytes": 0, "bytes": 2097152, "used_bytes": 1572864, "busy_bytes": 0, "at_unix_s": 0}],
    "differences": [{"offset_bytes": 8192, "bytes": 4096, "file": "", "since_unix_s": 0}]})"));
  standby_[9000] = 'b';
  EXPECT_THAT(night(1536 * kKib), HasSubstr("first seen 1970-01-01"));
  EXPECT_EQ(numbers_["compared_share"], 1);
}

}  // namespace
}  // namespace ernstfall::compare_blocks_test
