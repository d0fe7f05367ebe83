// select: the runs that are evidence for a scenario on the cluster as it is today. Every command
// that counts earlier runs asks here. `past` is always one cluster's runs, the oldest first.
#pragma once

#include <string>
#include <vector>

#include "harness/analysis/table/installed.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// A run or a cluster without roles fits either direction.
bool had_primary(const RunSummary& run, const std::string& primary);
// Whether every word and limit of its scenario was as it is now.
bool is_made_of(const RunSummary& run, const Scenario& scenario);

// The runs that count, of the scenario as it is now, made on `today`; the oldest first.
std::vector<const RunSummary*> proofs_of(const Scenario& scenario,
                                         const std::vector<RunSummary>& past,
                                         const Installed& today);
// Its runs with that Primary, whatever was installed then, to show a change; the newest first.
std::vector<const RunSummary*> forerunners_of(const std::string& scenario,
                                              const std::vector<RunSummary>& past,
                                              const std::string& primary);
// The newest of that name that counts; nullptr: there is none.
const RunSummary* newest_proof(const std::vector<RunSummary>& past, const std::string& scenario);

}  // namespace ernstfall
