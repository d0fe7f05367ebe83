// household: its keys, in a cluster file and in a scenario.
#include "harness/input/cluster/household.h"

#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {

void Household::fill_from(const Household& other) {
  for (std::size_t i = 0; i < bytes.size(); ++i)
    if (bytes[i] == 0) bytes[i] = other.bytes[i];
  if (second_copy_max == Nanos()) second_copy_max = other.second_copy_max;
}

void household_keys(yaml::Keys& keys, Household& household) {
  const std::array<yaml::About, kFileKinds.size()> about{{{"size of a document", "`100kB`"},
                                                          {"size of a photo", "`5MB`"},
                                                          {"size of a video", "`200MB`"}}};
  for (std::size_t i = 0; i < about.size(); ++i)
    if (!keys.writing() || household.bytes[i] > 0)
      keys.bytes(name_of(kFileKinds[i]), household.bytes[i], kSmallestFileBytes, kLargestFileBytes,
                 about[i]);
  keys.duration("second_copy_max", household.second_copy_max, std::chrono::seconds(1),
                {"from the start of an upload until it is on both disks", "`2min`"});
}

}  // namespace ernstfall
