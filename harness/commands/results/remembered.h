// remembered: what the runs and nights of a folder say of a cluster, for the subcommands that ask.
#pragma once

#include <filesystem>
#include <string>

#include "harness/analysis/trend/trend.h"
#include "harness/foundation/lang/language.h"

namespace ernstfall {

// The default folder of `assess`, next to `runs`.
inline constexpr const char* kAssessmentFolder = "assessment";

// Problems with the memory file are printed as warnings.
Result<Memory> open_memory(const std::filesystem::path& runs, bool dry_run = false);
// Includes the runs of an assessment: in `assessment`, or else in its default folder.
Result<RunTable> recall(const std::filesystem::path& runs, const std::string& cluster,
                        std::filesystem::path assessment = {}, bool dry_run = false);
Result<RunTable> recall(Memory& memory, const std::filesystem::path& runs,
                        const std::string& cluster, std::filesystem::path assessment = {});
// For estimates, which can do without. A problem is printed as a warning.
std::vector<RunSummary> past_runs(const std::filesystem::path& runs, const std::string& cluster,
                                  bool dry_run);

}  // namespace ernstfall
