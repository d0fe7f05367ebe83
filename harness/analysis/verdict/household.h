// household: what became of the uploads of each kind of file.
#pragma once

#include "harness/analysis/verdict/check.h"

namespace ernstfall {

struct KindResult {
  FileKind kind = FileKind::small;
  std::uint64_t bytes = 0;
  std::uint64_t uploads = 0;
  std::uint64_t copied = 0;  // on both disks in time
  // Of the slowest upload that came so far, since its start.
  std::optional<double> stored_ms = {};
  std::optional<double> second_copy_ms = {};
  Verdict verdict = Verdict::unknown;
  Text problem = {};

  Text words() const;
};
std::vector<KindResult> judge_household(const History& history, const Scenario& scenario);
Text files_text(FileKind kind, std::uint64_t bytes);  // "photos of 5 MB"

}  // namespace ernstfall
