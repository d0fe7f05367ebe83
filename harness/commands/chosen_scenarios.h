// chosen_scenarios: makes sure that no scenario drops out unnoticed, by a typo in `nights.scenarios`
// or behind the owner's own folder.
#pragma once

#include "harness/commands/launch/scenario_check.h"

namespace ernstfall {

// Errc::usage, with the nearest name: a word of `nights.scenarios` is no scenario's name or tag.
Status check_chosen_words(const Cluster& cluster, const std::filesystem::path& given);

// Says on stderr that the owner's folder keeps the shipped scenarios out, if it does.
void note_hidden_scenarios(const ScenarioFiles& found);

// The scenarios that fit `cluster`, for a command that runs the nightly ones. Errc::usage: shipped
// ones would be among those, and the folder that keeps them out looks like no choice against them.
Result<std::vector<Scenario>> load_nightly_scenarios(const Cluster& cluster,
                                                     const ScenarioFiles& found, bool in_turn);

}  // namespace ernstfall
