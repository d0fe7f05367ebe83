// replicas: compares the standby's replica with the Primary's while replication runs. Each function
// returns what it proved; errors are those of NodeCall.
#pragma once

#include "harness/cluster/cluster.h"
#include "harness/lang/text.h"
#include "harness/run/rehearsal/node_call.h"

namespace ernstfall {

struct Replicas {
  NodeCall primary;
  NodeCall standby;
  DrbdConfig drbd;
};

Result<Text> compare_generations(const Replicas& replicas);
// Starts none: a verify may take hours, and the next reconnect overwrites whatever it marked.
Result<Text> find_online_verify(const Replicas& replicas);
Result<Text> compare_blocks(const Replicas& replicas, std::uint64_t budget_bytes);

}  // namespace ernstfall
