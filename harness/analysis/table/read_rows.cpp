// read_rows: takes a row from memory.sqlite, or computes it and leaves it there.
#include "harness/analysis/table/read_rows.h"

#include <fmt/ranges.h>

#include <map>
#include <set>

#include "harness/analysis/table/folders.h"
#include "harness/analysis/table/load.h"
#include "harness/analysis/table/memory_file.h"
#include "harness/execution/suite/suite_log.h"
#include "harness/foundation/core/files.h"
#include "harness/input/scenario/stored_scenario.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// The program is part of it, because any new one may have other checks.
std::string stamp_of_run(const fs::path& folder) {
  std::set<std::string> stamps;
  std::error_code ec;
  for (fs::recursive_directory_iterator at(folder, ec), end; at != end; at.increment(ec))
    stamps.insert(at->path().filename().string() + " " + file_stamp(at->path()));
  return fmt::format("{} {}", file_stamp("/proc/self/exe"), fmt::join(stamps, " "));
}

// The rows of one folder of runs. Trouble with its file only costs time, so it is no error.
class KeptRows {
 public:
  KeptRows(fs::path runs, const Catalogue& catalogue)
      : runs_(std::move(runs)), catalogue_(catalogue) {
    if (file_stamp(runs_ / kMemoryFile).empty()) return;
    if (auto file = open_memory_file(runs_ / kMemoryFile)) file_ = std::move(*file);
  }

  Row row(const fs::path& folder) {
    const std::string name = folder.lexically_relative(runs_).string();
    const std::string stamp = stamp_of_run(folder);
    if (Row known = kept(folder, name, stamp)) return known;
    Row row = computed(folder);
    // The history of a run in progress changes without a new stamp.
    if (file_ && row->problem.empty() && !row->is_cut)
      changes_.emplace_back([=, &file = *file_]() -> Status {
        ERNSTFALL_TRY(const std::string id, store_settings(file, row->made_with->environment));
        ERNSTFALL_CHECK(file.run("INSERT OR REPLACE INTO judged VALUES (?, ?, ?, ?)",
                                 {name, stamp, id, dump_json(exact_json_of(*row, row_fields))}));
        return {};
      });
    return row;
  }

  // Whoever adds rows also removes those whose folder is gone.
  void store() {
    if (!file_ || changes_.empty()) return;
    for (const SqlRow& row : file_->run("SELECT name FROM judged").value_or(std::vector<SqlRow>()))
      if (std::error_code ec; !fs::exists(runs_ / row[0], ec))
        changes_.emplace_back([row, &file = *file_]() -> Status {
          ERNSTFALL_CHECK(file.run("DELETE FROM judged WHERE name = ?", row));
          return {};
        });
    static_cast<void>(file_->in_transactions(changes_));
  }

 private:
  Row kept(const fs::path& folder, const std::string& name, const std::string& stamp) {
    if (!file_) return {};
    const auto found =
        file_->run("SELECT settings, json FROM judged WHERE name = ? AND stamp = ?", {name, stamp});
    if (!found || found->empty()) return {};
    const std::string& id = found->front()[0];
    auto row = json_as<RunRow>(Json::parse(found->front()[1], nullptr, false), row_fields);
    const Alike*& alike = by_id_[{id, row.scenario}];
    if (alike == nullptr) alike = &made_alike(folder, row.scenario, stored_settings(*file_, id));
    return placed(std::move(row), folder, *alike);
  }

  Row computed(const fs::path& folder) {
    const auto run = load_run(folder, catalogue_, Sibling::not_needed);
    auto environment = read_environment(folder);
    RunRow row = run && environment
                     ? row_of(run->report, run->history)
                     : row_with_problem(read_meta(folder),
                                        to_string(run ? environment.error() : run.error()));
    // A broken invariant is a finding, whatever else is wrong with the run.
    if (run && !environment) row.checks = run->report.checks;
    Environment values = std::move(environment).value_or(Environment());
    add_versions(values, row.versions);
    const Alike& alike = made_alike(folder, row.scenario, values);
    return placed(std::move(row), folder, alike);
  }

  struct Alike {
    std::shared_ptr<const MadeWith> made_with;
    SharedSettings settings;
  };
  // The environment holds both files, so runs with an equal one share what is parsed from them.
  const Alike& made_alike(const fs::path& folder, const std::string& scenario,
                          const Environment& environment) {
    Alike& alike = alike_[{scenario, environment}];
    if (alike.made_with && !environment.empty()) return alike;
    MadeWith made{environment, load_cluster(folder / "cluster.yaml").value_or(Cluster()),
                  load_stored_scenario(folder, catalogue_).value_or(Scenario())};
    made.scenario.name = scenario;
    alike = {std::make_shared<const MadeWith>(std::move(made)), make_settings(environment)};
    return alike;
  }

  static Row placed(RunRow row, const fs::path& folder, const Alike& alike) {
    row.folder = folder.string();
    row.has_page = !file_stamp(folder / "report.html").empty();
    row.made_with = alike.made_with;
    row.settings = alike.settings;
    return std::make_shared<const RunRow>(std::move(row));
  }

  fs::path runs_;
  const Catalogue& catalogue_;
  std::optional<SqliteFile> file_;
  std::vector<std::function<Status()>> changes_;
  std::map<std::pair<std::string, Environment>, Alike> alike_;
  std::map<std::pair<std::string, std::string>, const Alike*> by_id_;
};

// Includes repeats: the one that failed is the reason for repeating.
Result<std::vector<fs::path>> run_folders_at(const fs::path& path) {
  std::error_code ec;
  const fs::path folder = fs::canonical(path, ec);
  if (ec) return fail_at(Errc::usage, path.string(), "no such folder");
  if (folder_kind(folder) == FolderKind::run) return std::vector<fs::path>{folder};
  std::vector<fs::path> found;
  for (const fs::path& entry : folders_with_repeats(folder)) {
    const FolderKind kind = folder_kind(entry);
    if (kind == FolderKind::run) found.push_back(entry);
    if (kind == FolderKind::broken_suite) ERNSTFALL_CHECK(read_suite(entry));
  }
  if (found.empty())
    return fail_at(Errc::usage, path.string(), "neither a run folder nor a folder with some");
  return found;
}

}  // namespace

Rows rows_of_folders(const std::vector<fs::path>& folders, const Catalogue& catalogue) {
  std::map<fs::path, KeptRows> homes;
  Rows rows;
  for (const fs::path& given : folders) {
    std::error_code ec;
    const fs::path folder = fs::weakly_canonical(fs::absolute(given), ec);
    fs::path runs = folder.parent_path();
    if (is_suite_folder(runs)) runs = runs.parent_path();
    rows.push_back(homes.try_emplace(runs, runs, catalogue).first->second.row(folder));
  }
  for (auto& [runs, kept] : homes) kept.store();
  return rows;
}

void keep_rows_in(const fs::path& runs) {
  if (file_stamp(runs / kMemoryFile).empty() && is_folder_of_runs(runs))
    static_cast<void>(open_memory_file(runs / kMemoryFile));
}

Status check_folders(const std::vector<fs::path>& folders, std::size_t most) {
  std::set<fs::path> known;
  for (const fs::path& folder : folders)
    if (!known.insert(folder).second)
      return fail_at(Errc::usage, folder.string(), "this run is there twice");
  if (folders.size() <= most) return {};
  return fail(Errc::usage, "{} runs; {} are the most", folders.size(), most);
}

Result<Rows> read_rows(const std::vector<fs::path>& paths, const Catalogue& catalogue) {
  std::vector<fs::path> folders;
  for (const fs::path& path : paths) {
    ERNSTFALL_TRY(const std::vector<fs::path> found, run_folders_at(path));
    folders.insert(folders.end(), found.begin(), found.end());
  }
  ERNSTFALL_CHECK(check_folders(folders, kMaxRunsPerSide));
  for (const fs::path& path : paths) keep_rows_in(path);
  return rows_of_folders(folders, catalogue);
}

}  // namespace ernstfall
