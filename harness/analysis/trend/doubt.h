// doubt: two slow nights in a row may be chance; extra runs settle it.
#pragma once

#include <filesystem>
#include <vector>

#include "harness/analysis/compare/comparison.h"
#include "harness/analysis/night/night.h"

namespace ernstfall {

inline constexpr std::size_t kDoubtNights = 22;  // both slowest by chance: once in 231
inline constexpr std::size_t kDoubtRuns = 5;     // that settle it

// Given one cluster's runs, oldest first: whether the last two nights of the scenario were the
// slowest of kDoubtNights, and none of `nights` has looked into it since.
bool is_in_doubt(const std::string& scenario, const std::vector<RunSummary>& runs,
                 const std::vector<NightReport>& nights);
// Compares `more`, the extra runs, with those before the two slow ones, where their folders still
// exist. They share one night, so they are a regression only if it is the third in a row that is
// slower than all earlier ones.
Result<Verdict> settle_doubt(const std::string& scenario, const std::vector<RunSummary>& before,
                             const std::vector<RunSummary>& more, const Catalogue& catalogue);

}  // namespace ernstfall
