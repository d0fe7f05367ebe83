// folders: what a folder of runs holds. Every report lists runs through this file.
#pragma once

#include <filesystem>
#include <vector>

namespace ernstfall {

enum class FolderKind {
  run,
  broken_run,  // has a history or a journal, but no meta.json
  repeats,
  threshold,
  broken_suite,  // its log cannot be read
  other
};
FolderKind folder_kind(const std::filesystem::path& folder);

// Sorted by name, without links such as `latest`.
std::vector<std::filesystem::path> folders_in(const std::filesystem::path& folder);
// The same, with each suite of repeats replaced by its runs. The trials of a threshold search stay
// hidden: they ran at levels that say nothing about the cluster's everyday state.
std::vector<std::filesystem::path> folders_with_repeats(const std::filesystem::path& folder);

bool is_run_folder(const std::filesystem::path& folder);  // even a broken one
// Holds runs, and is neither a run nor a suite itself.
bool is_folder_of_runs(const std::filesystem::path& folder);

}  // namespace ernstfall
