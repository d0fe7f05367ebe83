// judge: whether one measure of a comparison is worse, not worse, or not known. The rules are in
// docs/reference/comparison.md.
#pragma once

#include <vector>

#include "harness/analysis/compare/comparison.h"

namespace ernstfall {

// Fewer runs on each side cannot exclude chance, whatever they say.
std::size_t fewest_runs();
// Takes runs that count. `alpha`: the chance of any false alarm among them.
std::vector<Measure> judge_measures(const Rows& base, const Rows& candidate,
                                    const CompareSettings& settings, double alpha);
// Includes runs that do not count: a broken invariant is a finding all the same.
std::vector<Measure> invariants_of(const Rows& base, const Rows& candidate);

}  // namespace ernstfall
