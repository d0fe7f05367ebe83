// suite_log: a suite's progress, in an append-only file that is flushed after every line. It is
// used to resume a stopped suite and to make its report.
//
//   SUITE/{suite.jsonl, scenario.yaml, cluster.yaml, RUN/..., latest -> RUN, lock}
//
// Lines: suite-begin (once), run-begin, run-end, resumed, suite-end. A line that a crash cut is
// ignored; a run that began and has no end was lost.
#pragma once

#include <cstdint>
#include <filesystem>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "harness/execution/suite/search.h"
#include "harness/foundation/core/enum_names.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// A folder with this file is a suite: its runs are one level below.
inline constexpr const char* kSuiteLogName = "suite.jsonl";
bool is_suite_folder(const std::filesystem::path& folder);

enum class SuiteKind { repeat, threshold };
constexpr auto enum_names(SuiteKind) {
  return std::array{"repeat", "threshold"};
}

struct SuiteRun {
  int number = 0;      // from 1
  std::string level;   // as written; only in a threshold search
  std::string folder;  // inside the suite; empty: the run did not begin
  // For repeats, held is pass, broke is violated, unclear does not count.
  TrialOutcome outcome = TrialOutcome::unclear;
  Text why;
  bool dirty = false;
  bool interrupted = false;  // by the user or a crash: it is ignored and repeated
  bool ended = false;
};

struct SuiteState {
  SuiteKind kind = SuiteKind::repeat;
  std::string scenario;
  std::string cluster;
  std::uint64_t seed = 0;
  std::string started_utc;
  std::string program_version;
  std::vector<SuiteRun> runs;
  Text end;  // why it ended; empty while it is running
};

// Creates runs_root/<time>-<scenario>-suite with the resolved files and the first line.
Result<std::filesystem::path> create_suite_folder(const std::filesystem::path& runs_root,
                                                  const Cluster& cluster, const Scenario& scenario,
                                                  std::uint64_t seed, const std::string& version);
// Errc::corrupt: there is no whole first line.
Result<SuiteState> read_suite(const std::filesystem::path& folder);

class SuiteLog {
 public:
  static Result<SuiteLog> open(const std::filesystem::path& folder);

  Status run_begin(const SuiteRun& run);
  Status run_end(const SuiteRun& run);
  Status resumed();
  Status suite_end(const Text& why);

 private:
  SuiteLog(Fd fd, std::filesystem::path path) : fd_(std::move(fd)), path_(std::move(path)) {}
  Status append(const nlohmann::json& entry);

  Fd fd_;
  std::filesystem::path path_;
};

}  // namespace ernstfall
