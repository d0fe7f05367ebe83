// scenario_words: the words in braces, such as {primary}, and the part of a cluster that each stands for.
#pragma once

#include "harness/input/scenario/scenario.h"

namespace ernstfall {

struct ScenarioWord {
  std::string_view word;
  std::string_view in_general;  // in titles, where there is no cluster
  std::string_view needs;       // what a cluster file without it lacks
  std::optional<std::string> (*find)(const Cluster& cluster);
  bool needs_primary = false;  // right only while DRBD's roles are those of the cluster file
};
std::span<const ScenarioWord> scenario_words();
const ScenarioWord& scenario_word(std::string_view word);  // one of those, without its braces

}  // namespace ernstfall
