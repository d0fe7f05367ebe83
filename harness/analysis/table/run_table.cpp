// run_table: takes up each result that is new or has changed, and reads a cluster's back.
#include "harness/analysis/table/run_table.h"

#include <map>

#include "harness/analysis/table/folders.h"
#include "harness/analysis/table/memory_file.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

struct KeptResult {
  std::string cluster;
  std::string started_utc;
  OrderedJson json;
  Environment settings = {};
};

Result<KeptResult> kept_run(const fs::path& folder) {
  ERNSTFALL_TRY(const RunSummary run, read_summary(folder));
  return KeptResult{run.cluster, run.started_utc, json_of(run, kept_fields), run.settings->values};
}

Result<KeptResult> kept_night(const fs::path& folder) {
  ERNSTFALL_TRY(const Json night, read_json(folder / kNightFile));
  return KeptResult{text_of(night, "cluster"), text_of(night, "started"), night};
}

Result<KeptResult> kept_search(const fs::path& folder) {
  ERNSTFALL_TRY(const PastThreshold search, read_past_threshold(folder));
  return KeptResult{search.cluster, search.started_utc, json_of(search)};
}

struct ResultKind {
  const char* name;
  const char* file;
  Result<KeptResult> (*read)(const fs::path& folder);
};
constexpr std::array<ResultKind, 3> kResultKinds{{{"run", "result.json", kept_run},
                                                  {"night", kNightFile, kept_night},
                                                  {"search", "threshold.json", kept_search}}};

// Deletes nothing. A result is named by its path from `runs`. Empty `cluster`: all clusters.
Status take_up(SqliteFile& file, const fs::path& runs, const fs::path& where,
               const std::string& cluster = {}) {
  ERNSTFALL_TRY(const auto rows, file.run("SELECT name, stamp FROM results"));
  std::map<std::string, std::string> stamps;
  for (const SqlRow& row : rows) stamps[row[0]] = row[1];
  std::vector<std::function<Status()>> changes;
  for (const fs::path& folder : folders_with_repeats(where)) {
    const auto has_result = [&folder](const ResultKind& kind) {
      return !file_stamp(folder / kind.file).empty();
    };
    const auto* const kind = std::ranges::find_if(kResultKinds, has_result);
    if (kind == kResultKinds.end()) continue;
    const std::string name = folder.lexically_relative(runs).string();
    const std::string stamp = file_stamp(folder / kind->file);
    if (stamps[name] == stamp) continue;
    changes.emplace_back([=, &file]() -> Status {
      const auto kept = kind->read(folder);
      // A damaged result proves nothing.
      if (!kept || (!cluster.empty() && kept->cluster != cluster)) return {};
      ERNSTFALL_TRY(const std::string settings, store_settings(file, kept->settings));
      ERNSTFALL_CHECK(file.run("INSERT OR REPLACE INTO results VALUES (?, ?, ?, ?, ?, ?, ?)",
                               {name, kind->name, stamp, kept->cluster, kept->started_utc, settings,
                                dump_json(kept->json)}));
      return {};
    });
  }
  return file.in_transactions(changes);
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

}  // namespace

Result<Memory> Memory::open(const fs::path& runs, bool dry_run) {
  const fs::path path = runs / kMemoryFile;
  std::error_code ec;
  std::string problem;
  auto file = open_memory_file(path, dry_run || !fs::is_directory(runs, ec));
  if (!file && file.error().code == Errc::corrupt && !dry_run) {
    const fs::path aside = path.string() + ".damaged";
    fs::rename(path, aside, ec);
    problem = to_string(file.error()) + "; put aside as " + aside.string() +
              ", and made anew from the folders that are there";
    file = open_memory_file(path);
  }
  if (!file) {
    problem = to_string(file.error()) + "; only the folders that are there are known";
    file = open_memory_file(":memory:");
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
  ERNSTFALL_TRY(const auto rows, file_.run("SELECT DISTINCT cluster FROM results ORDER BY 1"));
  return pluck(rows, [](const SqlRow& row) { return row[0]; });
}

Result<RunTable> Memory::recall(const std::string& cluster) {
  ERNSTFALL_TRY(const auto rows, file_.run("SELECT name, kind, settings, json FROM results "
                                           "WHERE cluster = ? ORDER BY started, name",
                                           {cluster}));
  RunTable table{.cluster = cluster, .gates = read_past_gates(runs_, cluster)};
  std::map<std::string, SharedSettings> settings;
  for (const SqlRow& row : rows) {
    const std::string& name = row[0];
    const Json json = Json::parse(row[3], nullptr, false);
    if (row[1] == "night") {
      table.nights.push_back(night_from(json, runs_ / name));
    } else if (row[1] == "search") {
      PastThreshold& search = table.thresholds.emplace_back(json_as<PastThreshold>(json));
      search.suite_id = name;
      search.folder = folder_below(runs_, name);
      search.cluster = cluster;
    } else {
      RunSummary& run = table.runs.emplace_back(json_as<RunSummary>(json, kept_fields));
      run.run_id = name;
      run.folder = folder_below(runs_, name);
      SharedSettings& shared = settings[row[2]];
      if (!shared) shared = make_settings(stored_settings(file_, row[2]));
      run.settings = shared;
    }
  }
  return table;
}

}  // namespace ernstfall
