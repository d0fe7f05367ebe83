// chosen_scenarios: makes sure that no scenario drops out unnoticed, by a typo in `nights.scenarios`,
// by a mistake in its file, or behind the owner's own folder.
#pragma once

#include <functional>

#include "harness/commands/launch/scenario_check.h"

namespace ernstfall {

// A power cut, a partition, a full disk and a slow link: what everybody wants to know first.
inline constexpr const char* kBasicsTag = "basics";
// Takes that tag out of `words`. False: it is not there, or a scenario has that name.
bool take_basics_tag(Argv& words, const std::filesystem::path& cluster_file);
// The names of the scenarios with that tag. A shipped one that does not fit the cluster is left
// out, and stderr says why. Errc::usage: none is left.
Result<Argv> basics_for(const Cluster& cluster);

// Errc::usage, with the nearest name: a word of `nights.scenarios` is no scenario's name or tag.
Status check_chosen_words(const Cluster& cluster, const std::filesystem::path& given);

// Says on stderr that the owner's folder keeps the shipped scenarios out, if it does.
void note_hidden_scenarios(const ScenarioFiles& found);

// For those of the owner's `files` that the command would use, and that do not fit the cluster.
// Errc::usage: one names a node that the cluster lacks. Any other reason goes to stderr, because
// the file may be written for several clusters, or for the roles before a failover.
Status check_own_scenarios(const Cluster& cluster, const std::vector<std::filesystem::path>& files,
                           const std::function<bool(const Scenario&)>& is_used);

// The cluster with what its staging copy has besides: a lab's runbook, and a switch for every node.
Cluster equipped_like_twin(Cluster cluster);

// Errc::usage: the scenario has a fault that users would notice, or none.
Status check_only_rehearses(const Scenario& written);
// None: it is the shipped one, and does not fit the cluster. Errc::usage: the owner's does not.
Result<std::optional<Scenario>> fitted_rehearsal(const Scenario& written, const Cluster& cluster);

// The scenarios that fit `cluster`, for a command that runs the nightly ones. Errc::usage: shipped
// ones would be among those, and the folder that keeps them out looks like no choice against them.
Result<std::vector<Scenario>> load_nightly_scenarios(const Cluster& cluster,
                                                     const ScenarioFiles& found, bool in_turn);

}  // namespace ernstfall
