// comparison_testing: runs of a recovery with a known spread, compared.
#pragma once

#include "harness/analysis/compare/comparison.h"
#include "tests/mocks/synthetic_reports.h"

namespace ernstfall::comparison_testing {

using mocks::Recovery;
using mocks::recovery_runs;

inline const Measure& measure_of(const ScenarioComparison& comparison, const std::string& name) {
  for (const Measure& measure : comparison.measures)
    if (measure.name() == name) return measure;
  throw std::runtime_error("no measure " + name);
}

struct Sides {
  std::vector<MadeUpRun> base;
  std::vector<MadeUpRun> candidate;
};

inline Sides ten_each(const Recovery& base, const Recovery& candidate, std::uint64_t seed = 1,
                      int count = 10) {
  std::mt19937_64 random(seed);
  Sides sides;
  sides.base = recovery_runs(base, random, count);
  sides.candidate = recovery_runs(candidate, random, count);
  return sides;
}

inline ComparisonReport compare(const Sides& sides, const CompareSettings& settings = {}) {
  return compare_runs(rows_of(sides.base), rows_of(sides.candidate), settings);
}

}  // namespace ernstfall::comparison_testing
