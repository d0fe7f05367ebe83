// compare_blocks: compares the next part of two replicas while users write. The nodes hash; only
// offsets and hashes travel.
#pragma once

#include <limits>

#include "harness/execution/rehearsal/coverage.h"
#include "harness/execution/rehearsal/replicas.h"

namespace ernstfall {

struct CompareBudget {
  Deadline deadline;
  std::uint64_t bytes = std::numeric_limits<std::uint64_t>::max();
  std::int64_t began_unix_s = 0;
  // Called whenever the coverage has grown, with the bytes compared so far. An error ends it.
  std::function<Status(std::uint64_t)> advanced = [](std::uint64_t) { return Status(); };
};

// Reads known differences again, then goes on where `coverage` ends, once round at most. After an
// error, `coverage` holds what was proven until then.
Status compare_blocks(const Replicas& replicas, const CompareBudget& budget, Coverage& coverage);

}  // namespace ernstfall
