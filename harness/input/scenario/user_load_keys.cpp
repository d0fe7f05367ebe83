// user_load_keys: `household` and `capacity` of a scenario file.
#include "harness/input/cluster/cluster_keys.h"
#include "harness/input/scenario/scenario_keys.h"

namespace ernstfall {
namespace {

void household_load_keys(yaml::Keys& keys, HouseholdLoad& load) {
  Argv names;
  for (const FileKind kind : kFileKinds) names.emplace_back(name_of(kind));
  keys.choice("up_to", load.up_to, names, "or `photo` or `small`: the largest kind to upload");
  if (!keys.writing() || load.videos > 1)
    keys.integer("videos", load.videos, 1, 20,
                 "how many videos in a row must succeed; the fault is held until they have");
  household_keys(keys, load);
}

void capacity_keys(yaml::Keys& keys, CapacityRamp& ramp) {
  if (!keys.writing() || ramp.size_bytes > 0)
    keys.bytes("size", ramp.size_bytes, kSmallestFileBytes, kLargestFileBytes,
               {"of each file", "the cluster file's `household.photo`"});
  keys.duration("step", ramp.step, std::chrono::seconds(1),
                "how long each number of clients works");
  keys.integer("clients_max", ramp.clients_max, 4, 256, "the clients double from one up to this");
}

}  // namespace

void user_load_keys(yaml::Keys& keys, Scenario& scenario) {
  keys.mapping("household", scenario.household, household_load_keys,
               "upload documents, photos and a video while the fault is in effect; what is not set "
               "here comes from the cluster file's `household`");
  keys.mapping("capacity", scenario.capacity, capacity_keys,
               "raise the load until the service falls behind; with a fault, once users are served "
               "again and before the undo");
  const auto repeats = [](const FaultStep& step) { return step.is_series() || step.repeat > 1; };
  if (scenario.soak || scenario.faults.size() > 1 || std::ranges::any_of(scenario.faults, repeats))
    for (const char* key : {"household", "capacity"})
      keys.refuse(key,
                  fmt::format("{}: expected one fault that is taken once, or \"faults: []\"", key));
  if (scenario.household || scenario.threshold)
    keys.refuse("capacity", R"(capacity: not beside "household" or "threshold")");
}

}  // namespace ernstfall
