// night_heal: the start of a nightly run, which finishes what earlier runs still owe.
#pragma once

#include <stop_token>
#include <string>
#include <vector>

#include "harness/commands/night/night_run.h"

namespace ernstfall {

struct EarlierRunsHealed {
  std::vector<std::string> finished;  // their ids
  std::string problems;               // of the others, line by line
};

// Does nothing while a run is in progress, because that undoes what it owes by itself.
Result<EarlierRunsHealed> heal_earlier_runs(const Cluster& cluster, const NightSettings& settings,
                                            const std::stop_token& stop);

}  // namespace ernstfall
