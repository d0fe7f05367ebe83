// suite_log: JSON lines, appended and flushed one by one.
#include "harness/execution/suite/suite_log.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>

#include "harness/foundation/core/json.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/stored_cluster.h"
#include "harness/input/scenario/stored_scenario.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

void take_run_end(const nlohmann::json& entry, SuiteRun& run) {
  run.ended = true;
  run.folder = json_text_at(entry, {"folder"});
  run.outcome =
      trial_outcome_from(json_text_at(entry, {"outcome"})).value_or(TrialOutcome::unclear);
  run.why = message_at(entry, "why");
  run.dirty = json_at(entry, {"dirty"}) == true;
  run.interrupted = json_at(entry, {"interrupted"}) == true;
}

void take_line(const nlohmann::json& entry, SuiteState& state) {
  const auto kind = json_text_at(entry, {"kind"});
  const auto number = static_cast<int>(json_integer_at(entry, {"number"}).value_or(0));
  if (kind == "run-begin") {
    SuiteRun run;
    run.number = number;
    run.level = json_text_at(entry, {"level"});
    state.runs.push_back(std::move(run));
  } else if (kind == "run-end") {
    const auto run = std::ranges::find(state.runs, number, &SuiteRun::number);
    if (run != state.runs.end()) take_run_end(entry, *run);
  } else if (kind == "suite-end") {
    state.end = message_at(entry, "why");
  } else if (kind == "resumed") {
    state.end = {};
  }
}

}  // namespace

bool is_suite_folder(const fs::path& folder) {
  std::error_code ec;
  return fs::is_regular_file(folder / kSuiteLogName, ec);
}

std::string_view suite_kind_name(SuiteKind kind) {
  return kind == SuiteKind::threshold ? "threshold" : "repeat";
}

Result<fs::path> create_suite_folder(const fs::path& runs_root, const Cluster& cluster,
                                     const Scenario& scenario, std::uint64_t seed,
                                     const std::string& version) {
  const RunClock clock;
  const std::string stem = format_utc_compact(clock.wall_base) + "-" + scenario.name + "-suite";
  ERNSTFALL_TRY(const fs::path folder, make_unique_folder(runs_root, stem));
  ERNSTFALL_CHECK(store_suite_scenario(folder, scenario, cluster));
  ERNSTFALL_CHECK(store_cluster(folder, cluster));
  const nlohmann::json first{
      {"kind", "suite-begin"},
      {"schema_version", 1},
      {"suite", suite_kind_name(scenario.threshold ? SuiteKind::threshold : SuiteKind::repeat)},
      {"scenario", scenario.name},
      {"cluster", cluster.name},
      {"seed", seed},
      {"started", format_utc(clock.wall_base)},
      {"program_version", version}};
  // Last: from here on the folder is a suite.
  ERNSTFALL_CHECK(write_file_atomic(folder / kSuiteLogName, dump_json(first) + "\n"));
  ERNSTFALL_CHECK(point_latest(folder));
  return folder;
}

Result<SuiteState> read_suite(const fs::path& folder) {
  const fs::path path = folder / kSuiteLogName;
  ERNSTFALL_TRY(const std::string text, read_file(path));
  SuiteState state;
  bool begun = false;
  for (const std::string& line : split(text, '\n')) {
    const nlohmann::json entry = nlohmann::json::parse(line, nullptr, false);
    if (!entry.is_object()) continue;
    if (begun) {
      take_line(entry, state);
      continue;
    }
    if (json_text_at(entry, {"kind"}) != "suite-begin") continue;
    begun = true;
    state.kind =
        json_text_at(entry, {"suite"}) == "threshold" ? SuiteKind::threshold : SuiteKind::repeat;
    state.scenario = json_text_at(entry, {"scenario"});
    state.cluster = json_text_at(entry, {"cluster"});
    state.seed = static_cast<std::uint64_t>(json_integer_at(entry, {"seed"}).value_or(0));
    state.started_utc = json_text_at(entry, {"started"});
    state.program_version = json_text_at(entry, {"program_version"});
  }
  if (!begun) return fail_at(Errc::corrupt, path.string(), "its first line is not that of a suite");
  return state;
}

Result<SuiteLog> SuiteLog::open(const fs::path& folder) {
  const fs::path path = folder / kSuiteLogName;
  Fd fd(::open(path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC));
  if (!fd.valid()) return tl::unexpected(errno_error(path, "cannot open"));
  // Ends a line that a crash may have cut, so that the next one is whole.
  ERNSTFALL_CHECK(write_durably(fd, path, "\n"));
  return SuiteLog(std::move(fd), path);
}

Status SuiteLog::append(const nlohmann::json& entry) {
  return write_durably(fd_, path_, dump_json(entry) + "\n");
}

Status SuiteLog::run_begin(const SuiteRun& run) {
  nlohmann::json entry{{"kind", "run-begin"}, {"number", run.number}};
  if (!run.level.empty()) entry["level"] = run.level;
  return append(entry);
}

Status SuiteLog::run_end(const SuiteRun& run) {
  return append(put_message("why", run.why,
                            {{"kind", "run-end"},
                             {"number", run.number},
                             {"folder", run.folder},
                             {"outcome", trial_outcome_name(run.outcome)},
                             {"dirty", run.dirty},
                             {"interrupted", run.interrupted}}));
}

Status SuiteLog::resumed() {
  return append({{"kind", "resumed"}});
}

Status SuiteLog::suite_end(const Text& why) {
  return append(put_message("why", why, {{"kind", "suite-end"}}));
}

}  // namespace ernstfall
