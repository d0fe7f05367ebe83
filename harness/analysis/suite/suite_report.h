// suite_report: a suite's result: repeats of one scenario, or a threshold. Made from the
// row of each run and from suite.jsonl; a stored suite.json or threshold.json is not read.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/suite/trial.h"
#include "harness/analysis/table/measures.h"
#include "harness/execution/suite/suite_log.h"
#include "harness/foundation/core/exit_code.h"
#include "harness/foundation/lang/language.h"

namespace ernstfall {

struct SuiteRunResult {
  int number = 0;
  std::string run_id;  // folder inside the suite; empty: it did not begin
  std::string level;   // of a threshold
  TrialOutcome outcome = TrialOutcome::unclear;
  bool interrupted = false;  // no result; it was rerun
  Text why;
  Row row;  // none: it did not begin, cannot be read, or is of another scenario

  bool counts() const { return !interrupted && outcome != TrialOutcome::unclear; }
  AnswersDuringFault answers() const { return row ? row->answers : AnswersDuringFault(); }
  OutageValue outage() const { return row ? row->longest_outage() : OutageValue(); }
  std::optional<std::uint64_t> lost() const {
    return row && row->knows_loss() ? std::optional(row->rpo.unusable()) : std::nullopt;
  }
};

struct ThresholdLevel {
  std::string text;  // as parse_param() reads it
  double value = 0;  // in the parameter's base unit: ns, bytes, bit/s, Hz, percent
  LevelCount count;
};

struct ThresholdReport {
  std::string vary;  // parameter
  Text fault;        // "net.delay on mirror"
  std::string kind;  // "duration", "bytes", "percent" ...
  bool log = false;
  bool more_is_worse = true;
  std::string resolution;
  Text broken_when;  // in words
  int repeat = 0;
  std::vector<ThresholdLevel> levels;  // from harmless to harmful; tried or not
  SearchResult result;
  std::size_t trials = 0;
  std::size_t most_trials = 0;
};

struct SuiteReport {
  std::string suite_id;
  SuiteKind kind = SuiteKind::repeat;
  std::string scenario;
  std::string title;
  std::string cause;
  Text load;  // in words
  std::string cluster;
  std::uint64_t seed = 0;
  std::string started_utc;
  std::string program_version;
  Repeat repeat;
  std::vector<SuiteRunResult> runs;
  std::size_t held = 0;  // of those that count
  std::size_t broke = 0;
  std::size_t not_counted = 0;
  std::vector<SummedMeasure> measures;  // of repeats
  std::optional<ThresholdReport> threshold;
  Text end;  // why it ended; empty: running
  bool dirty = false;

  std::string file_stem() const { return threshold ? "threshold" : "suite"; }
};

constexpr std::size_t kFewestForClear = 5;
constexpr double kClearShare = 0.1;  // of the median
constexpr double kClearLeastMs = 250;

// The answer of repeats is clear, and more runs would not change what a reader does, when
//   1. five runs count, or more,
//   2. they all have the same verdict,
//   3. all lost equally many acknowledged writes, and
//   4. of the outage and of redundancy restored, whichever was measured, the 90 % interval of the
//      median is no wider than 10 % of the median, or than 250 ms; or it never came back in any.
// It is asked after each run, so the true confidence is somewhat below 90 %. Empty: not clear.
Text clear_answer(const SuiteReport& report);

// Errors: not a suite folder, its own files damaged. A run that cannot be read is among the runs,
// unclear, with the reason.
Result<SuiteReport> load_suite(const std::filesystem::path& folder, const Catalogue& catalogue);

// Repeats: 0 all held, 1 one broke, 2 fewer count than asked for. Thresholds: 0 found or never
// broke, 1 broken already at the harmless end, 2 noisy or incomplete. Dirty beats all.
ExitCode exit_code_for(const SuiteReport& report);

}  // namespace ernstfall
