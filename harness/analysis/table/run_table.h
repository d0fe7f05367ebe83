// run_table: a cluster's past: one row for each run, with its nightly runs and searches.
//
//   Memory::recall -> RunTable -> select.h picks runs -> read_rows() has all of their rows
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/analysis/night/night.h"
#include "harness/analysis/table/past_gate.h"
#include "harness/analysis/table/past_threshold.h"
#include "harness/analysis/table/sqlite.h"

namespace ernstfall {

// Each list has the oldest first.
struct RunTable {
  std::string cluster;
  std::vector<RunSummary> runs = {};  // without the trials of searches
  std::vector<NightReport> nights = {};
  std::vector<PastThreshold> thresholds = {};
  std::vector<PastGate> gates = {};  // only as long as their folders are there
};

// The tables of a folder of runs, in one SQLite file beside them. Each result is read once, and
// kept even after its folder is deleted. The file can be deleted at any time: it is rebuilt from
// the remaining folders.
class Memory {
 public:
  // Takes up new results from `runs`. A damaged file is set aside; if none can be written, only the
  // existing folders are used, and problem() says so. A dry run works on a copy, and writes nothing.
  static Result<Memory> open(const std::filesystem::path& runs, bool dry_run = false);

  // Also takes up a cluster's results from another folder, and treats them like this folder's.
  Status also(const std::filesystem::path& folder, const std::string& cluster);

  const std::string& problem() const { return problem_; }
  Result<std::vector<std::string>> clusters();  // by name
  Result<RunTable> recall(const std::string& cluster);

 private:
  Memory(std::filesystem::path runs, SqliteFile file, std::string problem)
      : runs_(std::move(runs)), file_(std::move(file)), problem_(std::move(problem)) {}

  std::filesystem::path runs_;
  SqliteFile file_;
  std::string problem_;
};

}  // namespace ernstfall
