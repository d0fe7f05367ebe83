// replicas: compares the standby's replica with the Primary's while users write. The nodes hash; only
// offsets and hashes travel. Errors are those of NodeCall.
#pragma once

#include <limits>

#include "harness/execution/rehearsal/coverage.h"
#include "harness/execution/rehearsal/node_call.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

struct Replicas {
  NodeCall primary;
  NodeCall standby;
  DrbdConfig drbd;
};

// These two return what they have proved.
Result<Text> compare_generations(const Replicas& replicas);
// Starts none: a verify may take hours, and the next reconnect overwrites whatever it marked.
Result<Text> find_online_verify(const Replicas& replicas);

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
