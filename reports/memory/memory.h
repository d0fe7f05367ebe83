// memory: every run, night and threshold of a folder of runs, in one SQLite file beside them. What
// is there is read once, and what was deleted since is still known. The file can be deleted at any
// time: it is rebuilt from the remaining folders.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "reports/analysis/night/night.h"
#include "reports/memory/sqlite.h"

namespace ernstfall {

inline constexpr const char* kMemoryFile = "memory.sqlite";

// One cluster's results, oldest first.
struct Remembered {
  std::vector<RunSummary> runs;  // without the trials of a search for a threshold
  std::vector<NightReport> nights;
  std::vector<PastThreshold> thresholds;
};

class Memory {
 public:
  // Takes up what is new in `runs`. A damaged file is put aside, and where none can be written the
  // folders that are there have to do: problem() says so.
  static Result<Memory> open(const std::filesystem::path& runs);

  // Takes up a cluster's results in another folder, too: from then on they are as those of this one.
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
