// folders: tells runs and suites apart by their files.
#include "harness/analysis/table/folders.h"

#include <algorithm>

#include "harness/execution/suite/suite_log.h"

namespace ernstfall {

namespace fs = std::filesystem;

FolderKind folder_kind(const fs::path& folder) {
  std::error_code ec;
  if (fs::exists(folder / "meta.json", ec)) return FolderKind::run;
  if (is_suite_folder(folder)) {
    const auto suite = read_suite(folder);
    if (!suite) return FolderKind::broken_suite;
    return suite->kind == SuiteKind::threshold ? FolderKind::threshold : FolderKind::repeats;
  }
  const bool begun = fs::exists(folder / "history", ec) || fs::exists(folder / "journal.jsonl", ec);
  return begun ? FolderKind::broken_run : FolderKind::other;
}

std::vector<fs::path> folders_in(const fs::path& folder) {
  std::vector<fs::path> found;
  std::error_code ec;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ec)) {
    std::error_code ignored;
    if (!entry.is_symlink(ignored) && entry.is_directory(ignored)) found.push_back(entry.path());
  }
  std::ranges::sort(found);
  return found;
}

std::vector<fs::path> folders_with_repeats(const fs::path& folder) {
  std::vector<fs::path> found;
  for (const fs::path& entry : folders_in(folder)) {
    const auto more =
        folder_kind(entry) == FolderKind::repeats ? folders_in(entry) : std::vector{entry};
    found.insert(found.end(), more.begin(), more.end());
  }
  return found;
}

bool is_run_folder(const fs::path& folder) {
  const FolderKind kind = folder_kind(folder);
  return kind == FolderKind::run || kind == FolderKind::broken_run;
}

bool is_folder_of_runs(const fs::path& folder) {
  return folder_kind(folder) == FolderKind::other &&
         std::ranges::any_of(folders_in(folder), is_run_folder);
}

}  // namespace ernstfall
