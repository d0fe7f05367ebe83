// journal: follows what systemd and the kernel of a node say about units, mounts and DRBD,
// for the moments that only the node knows: mounted, started, evicted.
//
// One `journalctl -f` per node for the whole run, with the lowest priority; nothing is polled. Only
// the nodes that serve, replicate or are operated on. A line is stamped by the node's two clocks;
// node_time places it on our axis.
#pragma once

#include <string>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/history/history.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Where recovery happens: DRBD's nodes, service and control nodes, those of faults and steps.
std::vector<std::string> journal_nodes(const Cluster& cluster, const Scenario& scenario);
// After a lost stream, this boot's missed lines come first.
Argv journal_command(bool kubernetes, bool again);

// `kubernetes`: it runs on the node, and its log is followed too.
Status watch_journal(Threads& threads, const NodeSet& nodes, HistoryWriter& history,
                     const std::string& node, bool kubernetes, const std::stop_token& stop = {});

}  // namespace ernstfall
