// stored_scenario: the scenario in the folder of a run or a suite; see stored_cluster.h.
#pragma once

#include "harness/input/scenario/scenario.h"

namespace ernstfall {

Scenario with_masked_steps(Scenario scenario, const Argv& public_words);
// With a private twin. A run needs none, because it is never begun again.
Status store_suite_scenario(const std::filesystem::path& folder, const Scenario& scenario,
                            const Cluster& cluster);
// As any release has stored it, with masks.
Result<Scenario> load_stored_scenario(const std::filesystem::path& folder,
                                      const Catalogue& catalogue);
Result<Scenario> load_whole_scenario(const std::filesystem::path& folder,
                                     const Catalogue& catalogue);

}  // namespace ernstfall
