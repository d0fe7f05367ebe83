// remembered: what the runs and nights of a folder say of a cluster, for the subcommands that ask.
#pragma once

#include <filesystem>
#include <string>

#include "harness/analysis/trend/trend.h"
#include "harness/foundation/lang/language.h"
#include "reports/memory/memory.h"

namespace ernstfall {

// The default folder of `assess`, next to `runs`.
inline constexpr const char* kAssessmentFolder = "assessment";

// Problems with the memory file are printed as warnings.
Result<Memory> open_memory(const std::filesystem::path& runs);
// Includes the runs of an assessment next to `runs`.
Result<Remembered> recall(const std::filesystem::path& runs, const std::string& cluster);

Result<TrendReport> trend_in(Memory& memory, const std::filesystem::path& runs,
                             const std::string& cluster);
Result<std::filesystem::path> write_trend_page(const std::filesystem::path& runs,
                                               const TrendReport& trend, Language language);
// RUNS/trend-CLUSTER.html, whole or not at all; returns its path.
Result<std::filesystem::path> write_trend(const std::filesystem::path& runs,
                                          const std::string& cluster, Language language);

}  // namespace ernstfall
