// memory: every run, night and threshold of a folder of runs, in one SQLite file beside them. Each
// result is read once, and kept even after its folder is deleted. The file can be deleted at any
// time: it is rebuilt from the remaining folders.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/analysis/night/night.h"
#include "reports/memory/sqlite.h"

namespace ernstfall {

inline constexpr const char* kMemoryFile = "memory.sqlite";

// One cluster's results, oldest first.
struct Remembered {
  std::vector<RunSummary> runs;  // excludes threshold search trials
  std::vector<NightReport> nights;
  std::vector<PastThreshold> thresholds;
};

class Memory {
 public:
  // Imports new results from `runs`. A damaged file is set aside; if none can be written, only the
  // existing folders are used, and problem() says so.
  static Result<Memory> open(const std::filesystem::path& runs);

  // Also imports a cluster's results from another folder, and treats them like this folder's.
  Status also(const std::filesystem::path& folder, const std::string& cluster);

  const std::string& problem() const { return problem_; }
  Result<std::vector<std::string>> clusters();  // by name
  Result<Remembered> recall(const std::string& cluster);

 private:
  Memory(std::filesystem::path runs, SqliteFile file, std::string problem)
      : runs_(std::move(runs)), file_(std::move(file)), problem_(std::move(problem)) {}

  std::filesystem::path runs_;
  SqliteFile file_;
  std::string problem_;
};

}  // namespace ernstfall
