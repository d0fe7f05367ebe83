// replicas: compares the standby's replica with the Primary's while replication runs. Each function
// returns what it proved; errors are those of NodeCall.
#pragma once

#include <array>

#include "harness/execution/rehearsal/node_call.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

struct Replicas {
  NodeCall primary;
  NodeCall standby;
  DrbdConfig drbd;
};

// A function of replicas.sh on both at once; the Primary's answer comes first.
Result<std::array<Argv, 2>> ask_both(const Replicas& replicas, const Argv& call);
Result<Text> compare_generations(const Replicas& replicas);
// Starts none: a verify may take hours, and the next reconnect overwrites whatever it marked.
Result<Text> find_online_verify(const Replicas& replicas);

}  // namespace ernstfall
