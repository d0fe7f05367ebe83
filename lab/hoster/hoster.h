// hoster: a router for a failover address and a stand-in for netcup's API, at the lab's gateway.
// Each function does nothing in a lab without `hoster`.
#pragma once

#include <stop_token>
#include <vector>

#include "lab/seed.h"
#include "lab/store.h"

namespace ernstfall {

// Starts both, unless they run. The lab's bridge must exist.
Status ensure_hoster(const LabStore& store, const Topology& topology, const std::stop_token& stop);
// The route is part of a snapshot. Restoring it also ends the pause after a move.
Status save_route(const LabStore& store, const Topology& topology, const std::stop_token& stop);
Status restore_route(const LabStore& store, const Topology& topology, const std::stop_token& stop);
// What every node gets: the API's token, and its way to the address.
Status add_hoster_files(Seed& seed, const LabStore& store, const Topology& topology);

}  // namespace ernstfall
