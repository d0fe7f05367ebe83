// memory_file: brings a file to the newest format, one migration after the other.
#include "harness/analysis/table/memory_file.h"

#include <vector>

#include "harness/foundation/core/json_fields.h"

namespace ernstfall {
namespace {

// The migrations from each version of the file to the next. Never change a released one: files of
// every version are around.
// NOLINTBEGIN(bugprone-suspicious-missing-comma): a statement takes several lines.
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
    {"ALTER TABLE runs ADD COLUMN outages TEXT", "UPDATE runs SET stamp = ''"},
    // Runs, nightly runs and searches share one table, each as the JSON of its struct.
    {"CREATE TABLE results (name TEXT PRIMARY KEY, kind TEXT, stamp TEXT, cluster TEXT,"
     " started TEXT, settings INTEGER REFERENCES settings (id), json TEXT)",
     "INSERT INTO results SELECT name, 'run', '', cluster, started, settings,"
     " json_patch(json_patch(json_object('cluster', cluster, 'scenario', scenario,"
     "  'started', started, 'verdict', verdict, 'aborted', aborted, 'why', why, 'lost', lost,"
     "  'counts', json(iif(counts, 'true', 'false')),"
     "  'rehearsal', json(rehearsal), 'accepted', json(accepted.json),"
     // Only quote() prints every digit of a number.
     "  'duration_s', json(lower(quote(duration_s))),"
     "  'outage_allowed_ms', json(lower(quote(outage_allowed_ms))),"
     "  'way_back_ms', json(lower(quote(way_back_ms))),"
     "  'takeover_ms', json(lower(quote(takeover_ms))),"
     "  'latency_before_ms', json(lower(quote(latency_before_ms))),"
     "  'latency_during_ms', json(lower(quote(latency_during_ms))),"
     "  'outage_ms', json_object('observed', json(iif(outage_observed, 'true', 'false')),"
     "   'lower', json(lower(quote(outage_lower_ms))),"
     "   'upper', json(lower(quote(outage_upper_ms))),"
     "   'ended_by_test', json(lower(quote(outage_ended_by_test_ms))))),"
     " ifnull(aborted_message, '{}')), ifnull(outages, '{}'))"
     " FROM runs LEFT JOIN accepted USING (name)",
     "INSERT OR REPLACE INTO results SELECT name, 'night', stamp, cluster, started, NULL, json"
     " FROM nights",
     "INSERT OR REPLACE INTO results SELECT name, 'search', stamp, cluster, started, NULL,"
     " json_object('scenario', scenario, 'started', started, 'vary', vary, 'end', ended,"
     "  'held', held, 'failed', failed) FROM thresholds",
     "DROP TABLE accepted", "DROP TABLE runs", "DROP TABLE nights", "DROP TABLE thresholds",
     // Whole rows. They are only kept to save time, and go with their folders.
     "CREATE TABLE judged (name TEXT PRIMARY KEY, stamp TEXT,"
     " settings INTEGER REFERENCES settings (id), json TEXT)"}};
// NOLINTEND(bugprone-suspicious-missing-comma)

Result<std::size_t> tables_version(SqliteFile& file) {
  ERNSTFALL_TRY(const auto rows, file.run("PRAGMA user_version"));
  return static_cast<std::size_t>(std::stol(rows.at(0).at(0)));
}

Status make_tables(SqliteFile& file) {
  ERNSTFALL_TRY(const std::size_t version, tables_version(file));
  if (version > kVersions.size())
    return fail(Errc::unsupported, "a later version of ernstfall has written it");
  if (version == kVersions.size()) return {};
  return file.in_transaction([&file]() -> Status {
    // Another process may have migrated it meanwhile.
    ERNSTFALL_TRY(const std::size_t now, tables_version(file));
    for (std::size_t next = now; next < kVersions.size(); ++next) {
      for (const std::string_view change : kVersions[next]) ERNSTFALL_CHECK(file.run(change));
      ERNSTFALL_CHECK(file.run("PRAGMA user_version = " + std::to_string(next + 1)));
    }
    return {};
  });
}

}  // namespace

Result<SqliteFile> open_memory_file(const std::filesystem::path& path, bool as_copy) {
  ERNSTFALL_TRY(SqliteFile file, as_copy ? SqliteFile::copy_of(path) : SqliteFile::open(path));
  ERNSTFALL_TRY(const auto checked, file.run("PRAGMA quick_check(1)"));
  if (checked != std::vector<SqlRow>{{"ok"}})
    return fail_at(Errc::corrupt, path.string(), "damaged");
  if (const Status made = make_tables(file); !made)
    return fail_at(made.error().code, path.string(), "{}", made.error().what);
  return file;
}

Result<std::string> store_settings(SqliteFile& file, const Environment& values) {
  const std::string json = dump_json(Json(values));
  ERNSTFALL_CHECK(file.run("INSERT OR IGNORE INTO settings (json) VALUES (?)", {json}));
  ERNSTFALL_TRY(const auto rows, file.run("SELECT id FROM settings WHERE json = ?", {json}));
  if (rows.empty()) return fail(Errc::internal, "settings that were stored are not there");
  return rows.front().front();
}

Environment stored_settings(SqliteFile& file, const std::string& id) {
  const auto rows = file.run("SELECT json FROM settings WHERE id = ?", {id});
  if (!rows || rows->empty()) return {};
  return json_as<Environment>(Json::parse(rows->front().front(), nullptr, false));
}

}  // namespace ernstfall
