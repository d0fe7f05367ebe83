// memory: opens the file, whatever state it is in, and reads it back.
#include "reports/memory/memory.h"

#include <map>
#include <nlohmann/json.hpp>

#include "harness/foundation/lang/stored.h"
#include "reports/json/night.h"
#include "reports/memory/take_up.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

Result<SqliteFile> open_sound(const fs::path& path) {
  ERNSTFALL_TRY(SqliteFile file, SqliteFile::open(path));
  ERNSTFALL_TRY(const auto checked, file.run("PRAGMA quick_check(1)"));
  if (checked.empty() || checked.front().text(0) != "ok")
    return fail_at(Errc::corrupt, path.string(), "damaged");
  if (const Status made = make_tables(file); !made)
    return fail_at(made.error().code, path.string(), "{}", made.error().what);
  return file;
}

SharedSettings settings_from(const std::string& text) {
  Environment values;
  const auto json = nlohmann::json::parse(text, nullptr, false);
  if (json.is_object())
    for (const auto& [key, value] : json.items())
      if (value.is_string()) values[key] = value.get<std::string>();
  return make_settings(std::move(values));
}

Result<std::map<std::int64_t, SharedSettings>> settings_of(SqliteFile& file,
                                                           const std::string& cluster) {
  ERNSTFALL_TRY(const auto rows,
                file.run("SELECT id, json FROM settings WHERE id IN (SELECT settings FROM runs "
                         "WHERE cluster = ?)",
                         {cluster}));
  std::map<std::int64_t, SharedSettings> settings;
  for (const SqlRow& row : rows) settings[row.integer(0)] = settings_from(row.text(1));
  return settings;
}

// Empty if it was deleted. A folder next to `runs` is found by the real path: `runs` may be a
// link, or not be there.
std::string folder_below(const fs::path& runs, const std::string& name) {
  std::error_code ec;
  const fs::path folder =
      name.starts_with("..")
          ? (fs::weakly_canonical(fs::absolute(runs), ec) / name).lexically_normal()
          : runs / name;
  return fs::exists(folder, ec) ? folder.string() : std::string();
}

Result<std::vector<RunSummary>> runs_of(SqliteFile& file, const fs::path& folder,
                                        const std::string& cluster) {
  ERNSTFALL_TRY(const auto settings, settings_of(file, cluster));
  ERNSTFALL_TRY(
      const auto rows,
      file.run("SELECT name, scenario, started, duration_s, verdict, counts, aborted, "
               "why, outage_lower_ms, outage_upper_ms, outage_observed, "
               "outage_allowed_ms, lost, settings, latency_before_ms, "
               "latency_during_ms, json, rehearsal, takeover_ms, outage_ended_by_test_ms, "
               "way_back_ms, aborted_message, outages FROM runs "
               "LEFT JOIN accepted USING (name) "
               "WHERE cluster = ? ORDER BY started, name",
               {cluster}));
  std::vector<RunSummary> runs;
  for (const SqlRow& row : rows) {
    RunSummary run;
    run.run_id = row.text(0);
    run.folder = folder_below(folder, run.run_id);
    run.cluster = cluster;
    run.scenario = row.text(1);
    run.started_utc = row.text(2);
    run.duration_s = row.number(3).value_or(0);
    run.verdict = value_named<RunVerdict>(row.text(4)).value_or(RunVerdict::inconclusive);
    run.counts = row.integer(5) != 0;
    const auto message = nlohmann::json::parse(row.text(21), nullptr, false);
    run.aborted = message_at(
        message.is_object() ? message : nlohmann::json{{"aborted", row.text(6)}}, "aborted");
    run.why = row.text(7);
    run.outage = {row.number(8), row.number(9), row.integer(10) != 0, row.number(19)};
    take_outages(run, nlohmann::json::parse(row.text(22), nullptr, false));
    run.way_back_ms = row.number(20);
    run.outage_allowed_ms = row.number(11);
    run.lost = static_cast<std::uint64_t>(row.integer(12));
    run.accepted =
        acceptance_from(nlohmann::json::parse(row.text(16), nullptr, false), run.scenario);
    if (const auto known = settings.find(row.integer(13)); known != settings.end())
      run.settings = known->second;
    run.latency_before_ms = row.number(14);
    run.latency_during_ms = row.number(15);
    run.rehearsal = past_rehearsal_from(nlohmann::json::parse(row.text(17), nullptr, false));
    run.takeover_ms = row.number(18);
    runs.push_back(std::move(run));
  }
  return runs;
}

Result<std::vector<NightReport>> nights_of(SqliteFile& file, const fs::path& folder,
                                           const std::string& cluster) {
  ERNSTFALL_TRY(const auto rows,
                file.run("SELECT name, json FROM nights WHERE cluster = ? ORDER BY started, name",
                         {cluster}));
  std::vector<NightReport> nights;
  for (const SqlRow& row : rows)
    if (auto night = parse_night(row.text(1), folder / row.text(0)))
      nights.push_back(std::move(*night));
  return nights;
}

Result<std::vector<PastThreshold>> thresholds_of(SqliteFile& file, const fs::path& folder,
                                                 const std::string& cluster) {
  ERNSTFALL_TRY(const auto rows, file.run("SELECT name, scenario, started, vary, ended, held, "
                                          "failed FROM thresholds WHERE cluster = ? ORDER BY "
                                          "started, name",
                                          {cluster}));
  std::vector<PastThreshold> thresholds;
  for (const SqlRow& row : rows)
    thresholds.push_back({row.text(0), folder_below(folder, row.text(0)), cluster, row.text(1),
                          row.text(2), row.text(3), row.text(4), row.text(5), row.text(6)});
  return thresholds;
}

}  // namespace

Result<Memory> Memory::open(const fs::path& runs) {
  const fs::path path = runs / kMemoryFile;
  std::error_code ec;
  std::string problem;
  auto file = open_sound(fs::is_directory(runs, ec) ? path : fs::path(":memory:"));
  if (!file && file.error().code == Errc::corrupt) {
    const fs::path aside = path.string() + ".damaged";
    fs::rename(path, aside, ec);
    problem = to_string(file.error()) + "; put aside as " + aside.string() +
              ", and made anew from the folders that are there";
    file = open_sound(path);
  }
  if (!file) {
    problem = to_string(file.error()) + "; only the folders that are there are known";
    file = open_sound(":memory:");
  }
  if (!file) return tl::unexpected(file.error());
  if (const Status taken = take_up(*file, runs, runs); !taken)
    problem = to_string(taken.error()) + "; what is new is not known";
  return Memory(runs, std::move(*file), std::move(problem));
}

Status Memory::also(const fs::path& folder, const std::string& cluster) {
  std::error_code ec;
  if (!fs::is_directory(folder, ec)) return {};
  return take_up(file_, fs::weakly_canonical(fs::absolute(runs_), ec),
                 fs::weakly_canonical(fs::absolute(folder), ec), cluster);
}

Result<std::vector<std::string>> Memory::clusters() {
  ERNSTFALL_TRY(const auto rows,
                file_.run("SELECT cluster FROM runs UNION SELECT cluster FROM nights UNION SELECT "
                          "cluster FROM thresholds ORDER BY 1"));
  std::vector<std::string> names;
  for (const SqlRow& row : rows) names.push_back(row.text(0));
  return names;
}

Result<Remembered> Memory::recall(const std::string& cluster) {
  Remembered remembered;
  ERNSTFALL_TRY(remembered.runs, runs_of(file_, runs_, cluster));
  ERNSTFALL_TRY(remembered.nights, nights_of(file_, runs_, cluster));
  ERNSTFALL_TRY(remembered.thresholds, thresholds_of(file_, runs_, cluster));
  return remembered;
}

}  // namespace ernstfall
