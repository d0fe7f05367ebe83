// trend: what the runs and nights of a folder say of a cluster, for the subcommands that ask.
#pragma once

#include <filesystem>
#include <string>

#include "reports/analysis/trend/trend.h"
#include "reports/memory/memory.h"

namespace ernstfall::cli {

// The default folder of `assess`, next to `runs`.
inline constexpr const char* kAssessmentFolder = "assessment";

// Problems with the memory file are printed as warnings.
Result<Memory> open_memory(const std::filesystem::path& runs);
// Includes the runs of an assessment next to `runs`.
Result<Remembered> recall(const std::filesystem::path& runs, const std::string& cluster);

// RUNS/trend-CLUSTER.html, whole or not at all; returns its path.
Result<std::filesystem::path> write_trend(const std::filesystem::path& runs,
                                          const std::string& cluster, Language language);

}  // namespace ernstfall::cli
