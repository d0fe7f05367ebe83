// snapshot: the parts of saving and restoring a lab that `up` also needs.
#pragma once

#include "lab/machines/machine.h"

namespace ernstfall {

using Machines = std::vector<std::unique_ptr<Machine>>;

// In the topology's order.
Machines all_machines(const Lab& lab);
// Whether a snapshot includes the memory of any of them.
bool keep_memory(const Machines& machines);
// Starts every machine from the snapshot, resumes them together, and steps their clocks.
Status resume_all(const Lab& lab, const std::stop_token& stop);
// Saves the machines as they are.
Status save_all(Lab& lab, const std::stop_token& stop, const Say& say);

}  // namespace ernstfall
