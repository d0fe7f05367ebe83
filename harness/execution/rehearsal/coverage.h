// coverage: which parts of two replicas were compared when, and where they differed. Kept from night to
// night in a file of the runs folder.
#pragma once

#include <cstdint>
#include <filesystem>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

struct Extent {
  std::uint64_t offset = 0;
  std::uint64_t bytes = 0;

  std::uint64_t end() const { return offset + bytes; }
};

struct BlockDifference {
  Extent extent;
  std::string file;  // empty: not known
  std::int64_t since_unix_s = 0;
};

struct ComparedStretch {
  Extent extent;
  std::uint64_t used_bytes = 0;
  std::uint64_t busy_bytes = 0;  // changed too fast to be compared
  std::int64_t at_unix_s = 0;    // when the run began to compare
};

struct Coverage {
  std::uint64_t device_bytes = 0;
  std::uint64_t used_bytes = 0;
  std::uint64_t next_offset = 0;
  std::vector<ComparedStretch> stretches;    // no two overlap
  std::vector<BlockDifference> differences;  // until they are read again and found equal

  // Replaces what was known about that stretch, and goes on after it.
  void add(const ComparedStretch& stretch);
  // Drops what is too old to prove anything, or lies beyond the device.
  void expire(std::int64_t now_unix_s);
  bool has_gone_round() const;
};

// A file that is not there is a coverage of nothing.
Result<Coverage> load_coverage(const std::filesystem::path& file);
Status save_coverage(const std::filesystem::path& file, const Coverage& coverage);

// A sentence if every block in use was compared and equal; Errc::corrupt for a difference; else
// another error, which says how far it is. `began_unix_s` is this run's `at_unix_s`.
Result<Text> judge_coverage(const Coverage& coverage, std::int64_t began_unix_s);
// The same in numbers, for the run's history.
nlohmann::json coverage_numbers(const Coverage& coverage, std::int64_t began_unix_s);

}  // namespace ernstfall
