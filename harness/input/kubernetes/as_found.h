// as_found: steps that resume, scale up or uncordon put back what was found, and no more. Pure.
#pragma once

#include "harness/input/cluster/cluster.h"
#include "harness/input/cluster/step.h"

namespace ernstfall {

class ApiLists;

// By kubernetes_target(): an object's replicas, or 0 if it is suspended or cordoned and else 1.
using FoundLevels = std::map<std::string, int>;

struct FoundObjects {
  FoundLevels levels = {};
  Argv kinds = {};  // whose lists could be read
};

// Applications, Kustomizations, HelmReleases and CronJobs.
FoundObjects found_suspensions(const ApiLists& api);
// Also replicas and cordons. The Primary is left out: the service cannot return to a closed node.
FoundObjects found_objects(const ApiLists& api, const Cluster& cluster, const std::string& primary);

// What these commands resume, scale up or uncordon.
Argv raised_targets(const std::vector<Argv>& commands);
// Those of them that the owner may have suspended, and of which that is not known.
Argv unknown_suspensions(const std::vector<Argv>& commands, const FoundObjects& found);

// A failover may well start what was stopped, such as a cold standby. So only a failback is held to
// what was found with every step, and other lists where a step is the inverse of an earlier one.
enum class Direction : std::uint8_t { failback, other };

struct CommandsAsFound {
  std::vector<Argv> commands;  // one for each given; empty: it is left out
  Argv left_paused = {};       // the targets for whose sake that is
};
CommandsAsFound commands_as_found(const std::vector<Argv>& commands, const FoundLevels& found,
                                  const Cluster& cluster, Direction direction);

// The same for steps whose member `words` is their command. Returns what is left paused.
template <typename AnyStep>
Argv keep_as_found(std::vector<AnyStep>& steps, Argv AnyStep::*words, const FoundLevels& found,
                   const Cluster& cluster, Direction direction) {
  std::vector<Argv> commands;
  for (const AnyStep& step : steps) commands.push_back(step.*words);
  const CommandsAsFound kept = commands_as_found(commands, found, cluster, direction);
  for (std::size_t i = 0; i < steps.size(); ++i) steps[i].*words = kept.commands[i];
  std::erase_if(steps, [words](const AnyStep& step) { return (step.*words).empty(); });
  return kept.left_paused;
}

}  // namespace ernstfall
