// gather: asks every node at once, once, and changes nothing.
#pragma once

#include <functional>
#include <stop_token>

#include "harness/core/clock.h"
#include "harness/lint/facts.h"
#include "harness/lint/lint.h"
#include "harness/remote/remote.h"

namespace ernstfall {

// A node without one cannot be asked.
using RemoteOf = std::function<Remote*(const std::string& node)>;

// Runs a separate program per family of facts, so that a slow one does not block the others.
// Anything missing at the deadline is unknown.
LintFacts gather_facts(const Cluster& cluster, const RemoteOf& remote, Deadline deadline,
                       const std::stop_token& stop);

// Gathers, for seconds, and judges. "May this cluster be touched now?", for a night or an upgrade:
//   check_cluster_now(cluster, remote, {.for_upgrade = true}, stop).verdict() == passed
// Else the report says why not, or what is not known.
LintReport check_cluster_now(const Cluster& cluster, const RemoteOf& remote,
                             const LintChoice& choice, const std::stop_token& stop);

}  // namespace ernstfall
