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

void suite_begin_fields(JsonFields& fields, SuiteState& suite) {
  fields("kind", "suite-begin");
  fields("schema_version", 1);
  fields("suite", suite.kind);
  fields("scenario", suite.scenario);
  fields("cluster", suite.cluster);
  fields("seed", suite.seed);
  fields("started", suite.started_utc);
  fields("program_version", suite.program_version);
}

void run_begin_fields(JsonFields& fields, SuiteRun& run) {
  fields("kind", "run-begin");
  fields("number", run.number);
  fields.if_set("level", run.level);
}

void run_end_fields(JsonFields& fields, SuiteRun& run) {
  fields("kind", "run-end");
  fields("number", run.number);
  fields("folder", run.folder);
  fields("outcome", run.outcome);
  message_field(fields, "why", run.why);
  fields("dirty", run.dirty);
  fields("interrupted", run.interrupted);
}

void take_line(const Json& entry, SuiteState& state) {
  const std::string kind = text_of(entry, "kind");
  if (kind == "run-begin") {
    state.runs.push_back(json_as<SuiteRun>(entry, run_begin_fields));
  } else if (kind == "run-end") {
    const auto run = std::ranges::find(state.runs, json_integer_at(entry, {"number"}).value_or(0),
                                       &SuiteRun::number);
    if (run == state.runs.end()) return;
    read_into(entry, *run, run_end_fields);
    run->ended = true;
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

Result<fs::path> create_suite_folder(const fs::path& runs_root, const Cluster& cluster,
                                     const Scenario& scenario, std::uint64_t seed,
                                     const std::string& version) {
  const RunClock clock;
  const std::string stem = format_utc_compact(clock.wall_base) + "-" + scenario.name + "-suite";
  ERNSTFALL_TRY(const fs::path folder, make_unique_folder(runs_root, stem));
  ERNSTFALL_CHECK(store_suite_scenario(folder, scenario, cluster));
  ERNSTFALL_CHECK(store_cluster(folder, cluster));
  const SuiteState suite{scenario.threshold ? SuiteKind::threshold : SuiteKind::repeat,
                         scenario.name,
                         cluster.name,
                         seed,
                         format_utc(clock.wall_base),
                         version,
                         {},
                         {}};
  const Json first = json_of(suite, suite_begin_fields);
  // Last: from here on the folder is a suite.
  ERNSTFALL_CHECK(write_file_atomic(folder / kSuiteLogName, dump_json(first) + "\n"));
  ERNSTFALL_CHECK(point_latest(folder));
  return folder;
}

Result<SuiteState> read_suite(const fs::path& folder) {
  const fs::path path = folder / kSuiteLogName;
  ERNSTFALL_TRY(const std::string text, read_file(path));
  std::optional<SuiteState> state;
  for (const std::string& line : split(text, '\n')) {
    const Json entry = Json::parse(line, nullptr, false);
    if (state)
      take_line(entry, *state);
    else if (text_of(entry, "kind") == "suite-begin")
      state = json_as<SuiteState>(entry, suite_begin_fields);
  }
  if (!state) return fail_at(Errc::corrupt, path.string(), "its first line is not that of a suite");
  return std::move(*state);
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
  return append(json_of(run, run_begin_fields));
}

Status SuiteLog::run_end(const SuiteRun& run) {
  return append(json_of(run, run_end_fields));
}

Status SuiteLog::resumed() {
  return append({{"kind", "resumed"}});
}

Status SuiteLog::suite_end(const Text& why) {
  return append(put_message("why", why, {{"kind", "suite-end"}}));
}

}  // namespace ernstfall
