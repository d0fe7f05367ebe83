// lines: each site has a bridge of its own, and a process carries frames between it and the lab's
// main bridge. That needs neither netem on the host nor anything on the nodes, whose traffic
// control stays free for faults.
#pragma once

#include <stop_token>
#include <string>

#include "lab/store.h"

namespace ernstfall {

// The bridge that a node is plugged into.
std::string bridge_name(const Topology& topology, std::string_view node);
// For `ip -batch`: the sites' bridges, and a tap at both ends of each line.
std::string line_commands(const Topology& topology);
// Starts the processes that are missing, and waits until they hold their taps.
Status ensure_lines(const LabStore& store, const Topology& topology, const std::stop_token& stop);
// The process of one line. Returns only with an error.
Status carry_line(const std::string& lab, const std::string& site_name);

}  // namespace ernstfall
