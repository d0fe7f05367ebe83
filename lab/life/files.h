// files: what a node needs for the volume's content, further resources and neighbours. It comes
// with the node's own files, so that these labs share their image with the plain ones.
#pragma once

#include <string>
#include <vector>

#include "lab/seed.h"
#include "lab/store.h"

namespace ernstfall {

void add_life_files(Seed& seed, const LabStore& store, const Topology& topology,
                    const std::string& node);

// Scripts that do nothing on a node without the volume.
std::string fill_activity_log();
std::string refill_activity_log();  // nor in a lab without `volume.full_activity_log`

// Each is a service with a timer of the same name: "backup".
std::vector<std::string> neighbour_jobs(const Topology& topology, const std::string& node);

}  // namespace ernstfall
