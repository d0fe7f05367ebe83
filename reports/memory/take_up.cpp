// take_up: finds results by their files, and stores those whose file is new or changed.
#include "reports/memory/take_up.h"

#include <map>
#include <vector>

#include "harness/analysis/archive/folders.h"
#include "harness/analysis/night/night.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/lang/stored.h"
#include "reports/json/night.h"
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// The migrations from each version of the file to the next. Never change a released one: files of
// every version are around.
const std::vector<std::vector<std::string_view>> kVersions{
    {// Versions, options and files of runs as one JSON object: hundreds of runs have the same.
     "CREATE TABLE settings (id INTEGER PRIMARY KEY, json TEXT NOT NULL UNIQUE)",
     "CREATE TABLE runs (name TEXT PRIMARY KEY, stamp TEXT, cluster TEXT, scenario TEXT,"
     " started TEXT, duration_s REAL, verdict TEXT, counts INTEGER, aborted TEXT, why TEXT,"
     " outage_lower_ms REAL, outage_upper_ms REAL, outage_observed INTEGER, outage_allowed_ms REAL,"
     " lost INTEGER, settings INTEGER REFERENCES settings (id))",
     "CREATE TABLE nights (name TEXT PRIMARY KEY, stamp TEXT, cluster TEXT, started TEXT,"
     " outcome TEXT, json TEXT)",
     "CREATE TABLE thresholds (name TEXT PRIMARY KEY, stamp TEXT, cluster TEXT, scenario TEXT,"
     " started TEXT, vary TEXT, ended TEXT, held TEXT, failed TEXT)"},
    {"ALTER TABLE runs ADD COLUMN latency_before_ms REAL",
     "ALTER TABLE runs ADD COLUMN latency_during_ms REAL",
     // The acceptance that applied when a run was made.
     "CREATE TABLE accepted (name TEXT PRIMARY KEY, json TEXT NOT NULL)"},
    {"ALTER TABLE runs ADD COLUMN rehearsal TEXT", "ALTER TABLE runs ADD COLUMN takeover_ms REAL"},
    {"ALTER TABLE runs ADD COLUMN outage_ended_by_test_ms REAL",
     "ALTER TABLE runs ADD COLUMN way_back_ms REAL",
     "ALTER TABLE runs ADD COLUMN aborted_message TEXT",
     // So that runs whose folders are still there are read again.
     "UPDATE runs SET stamp = ''"},
    // The columns outage_* are about the longest outage; this one has the others.
    {"ALTER TABLE runs ADD COLUMN outages TEXT", "UPDATE runs SET stamp = ''"}};

struct Found;
using Store = Status (*)(SqliteFile& file, const Found& found, const std::string& cluster);
struct Found {
  Store store = nullptr;
  std::string name;  // of its folder below `runs`
  fs::path folder;
  std::string stamp;  // of its result
};

void add_if_there(Store store, const fs::path& runs, const fs::path& folder, const char* result,
                  std::vector<Found>& found) {
  std::error_code ec;
  const auto size = fs::file_size(folder / result, ec);
  if (ec) return;
  const auto written = fs::last_write_time(folder / result, ec).time_since_epoch().count();
  found.push_back({store, folder.lexically_relative(runs).string(), folder,
                   std::to_string(written) + " " + std::to_string(size)});
}

Result<std::int64_t> id_of(SqliteFile& file, const RunSettings& settings) {
  const std::string json = dump_json(nlohmann::json(settings.values));
  ERNSTFALL_CHECK(file.run("INSERT OR IGNORE INTO settings (json) VALUES (?)", {json}));
  ERNSTFALL_TRY(const auto rows, file.run("SELECT id FROM settings WHERE json = ?", {json}));
  if (rows.empty()) return fail(Errc::internal, "settings that were stored are not there");
  return rows.front().integer(0);
}

bool is_of(const std::string& wanted, const std::string& cluster) {
  return wanted.empty() || wanted == cluster;
}

Status store_run(SqliteFile& file, const Found& found, const std::string& cluster) {
  const auto run = read_summary(found.folder);
  // Damaged, it proves nothing.
  if (!run || !is_of(cluster, run->cluster)) return {};
  ERNSTFALL_TRY(const std::int64_t settings, id_of(file, *run->settings));
  const OutageValue& longest = run->longest_outage();
  ERNSTFALL_CHECK(
      file.run("INSERT OR REPLACE INTO runs VALUES "
               "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
               {found.name,
                found.stamp,
                run->cluster,
                run->scenario,
                run->started_utc,
                run->duration_s,
                std::string(name_of(run->verdict)),
                std::int64_t{run->counts},
                run->aborted.english(),
                run->why,
                sql_value(longest.lower_ms),
                sql_value(longest.upper_ms),
                std::int64_t{longest.observed},
                sql_value(run->outage_allowed_ms),
                static_cast<std::int64_t>(run->lost),
                settings,
                sql_value(run->latency_before_ms),
                sql_value(run->latency_during_ms),
                dump_json(past_rehearsal_json(run->rehearsal)),
                sql_value(run->takeover_ms),
                sql_value(longest.ended_by_test_ms),
                sql_value(run->way_back_ms),
                dump_json(put_message("aborted", run->aborted, {})),
                dump_json(outages_of_summary(*run))}));
  ERNSTFALL_CHECK(file.run("DELETE FROM accepted WHERE name = ?", {found.name}));
  if (run->accepted)
    ERNSTFALL_CHECK(file.run("INSERT INTO accepted VALUES (?, ?)",
                             {found.name, dump_json(acceptance_json(run->accepted))}));
  return {};
}

Status store_night(SqliteFile& file, const Found& found, const std::string& cluster) {
  const auto text = read_file(found.folder / kNightFile);
  const auto night = text ? parse_night(*text, found.folder) : tl::unexpected(text.error());
  if (!night || !is_of(cluster, night->cluster)) return {};
  ERNSTFALL_CHECK(file.run("INSERT OR REPLACE INTO nights VALUES (?, ?, ?, ?, ?, ?)",
                           {found.name, found.stamp, night->cluster, night->started_utc,
                            std::string(night_outcome_name(night->outcome)), *text}));
  return {};
}

Status store_threshold(SqliteFile& file, const Found& found, const std::string& cluster) {
  const auto past = read_past_threshold(found.folder);
  if (!past || !is_of(cluster, past->cluster)) return {};
  ERNSTFALL_CHECK(file.run("INSERT OR REPLACE INTO thresholds VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                           {found.name, found.stamp, past->cluster, past->scenario,
                            past->started_utc, past->vary, past->end, past->held, past->failed}));
  return {};
}

std::vector<Found> find_results(const fs::path& runs, const fs::path& where) {
  std::vector<Found> found;
  for (const fs::path& folder : folders_with_repeats(where)) {
    add_if_there(store_night, runs, folder, kNightFile, found);
    add_if_there(store_run, runs, folder, "result.json", found);
    add_if_there(store_threshold, runs, folder, "threshold.json", found);
  }
  return found;
}

// All of it, or nothing.
template <typename Change>
Status in_transaction(SqliteFile& file, Change change) {
  ERNSTFALL_CHECK(file.run("BEGIN IMMEDIATE"));
  Status changed = change();
  const auto ended = file.run(changed ? "COMMIT" : "ROLLBACK");
  if (changed && !ended) return tl::unexpected(ended.error());
  return changed;
}

Result<std::int64_t> tables_version(SqliteFile& file) {
  ERNSTFALL_TRY(const auto rows, file.run("PRAGMA user_version"));
  return rows.empty() ? 0 : rows.front().integer(0);
}

}  // namespace

Status make_tables(SqliteFile& file) {
  const auto newest = static_cast<std::int64_t>(kVersions.size());
  ERNSTFALL_TRY(const std::int64_t version, tables_version(file));
  if (version > newest)
    return fail(Errc::unsupported, "a later version of ernstfall has written it");
  if (version == newest) return {};
  return in_transaction(file, [&]() -> Status {
    // Another process may have migrated it meanwhile.
    ERNSTFALL_TRY(const std::int64_t now, tables_version(file));
    for (auto next = static_cast<std::size_t>(now); next < kVersions.size(); ++next)
      for (const std::string_view change : kVersions[next]) ERNSTFALL_CHECK(file.run(change));
    if (now < newest) ERNSTFALL_CHECK(file.run("PRAGMA user_version = " + std::to_string(newest)));
    return {};
  });
}

Status take_up(SqliteFile& file, const fs::path& runs, const fs::path& folder,
               const std::string& cluster) {
  ERNSTFALL_TRY(const auto rows, file.run("SELECT name, stamp FROM runs UNION ALL SELECT name, "
                                          "stamp FROM nights UNION ALL SELECT name, stamp FROM "
                                          "thresholds"));
  std::map<std::string, std::string> known;
  for (const SqlRow& row : rows) known[row.text(0)] = row.text(1);
  std::vector<Found> found = find_results(runs, folder);
  std::erase_if(found, [&known](const Found& one) {
    const auto before = known.find(one.name);
    return before != known.end() && before->second == one.stamp;
  });
  if (found.empty()) return {};
  return in_transaction(file, [&]() -> Status {
    for (const Found& one : found) ERNSTFALL_CHECK(one.store(file, one, cluster));
    return {};
  });
}

}  // namespace ernstfall
