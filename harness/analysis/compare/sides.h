// sides: nothing may be on both sides of a comparison: against itself a candidate is never worse,
// and the gate before an upgrade would open. Nor may anything appear twice: repeats are used to
// estimate chance.
#pragma once

#include <vector>

#include "harness/analysis/compare/comparison.h"
#include "harness/analysis/compare/thresholds.h"
#include "harness/foundation/core/result.h"

namespace ernstfall {

struct ComparedSide {
  Rows runs;
  std::vector<ComparedThreshold> thresholds = {};
};

// Errc::usage, with both paths: a run or threshold search is there twice, on one side or on both, by
// any path (a link, a bind mount) or as a copy.
Status check_sides_differ(const ComparedSide& base, const ComparedSide& candidate);

}  // namespace ernstfall
