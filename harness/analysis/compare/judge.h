// judge: whether one measure of a comparison is worse, not worse, or not known. The rules are in
// docs/reference/comparison.md.
#pragma once

#include <vector>

#include "harness/analysis/archive/measures.h"
#include "harness/analysis/compare/comparison.h"

namespace ernstfall {

// `alpha`: the chance of any false alarm among them.
std::vector<Measure> judge_measures(const std::vector<MeasureValues>& values,
                                    const CompareSettings& settings, double alpha);
// Includes runs that do not count: a broken invariant is a finding all the same.
std::vector<Measure> invariants_of(const std::vector<const StoredRun*>& base,
                                   const std::vector<const StoredRun*>& candidate);

}  // namespace ernstfall
