// choice: an exclusion wins, and a tag never brings in a scenario that needs its own consent.
#include "harness/analysis/night/choice.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

// A runbook fits only one cluster, a soak takes hours and a ramp slows everybody down.
bool is_routine(const Scenario& scenario) {
  return !scenario.attended && !scenario.soak && !scenario.capacity && scenario.touches_anything();
}

}  // namespace

bool has_name_or_tag(const Scenario& scenario, const std::string& word) {
  return scenario.name == word || contains(scenario.tags, word);
}

bool NightChoice::takes(const Scenario& scenario, bool in_turn) const {
  const auto is_meant = [&scenario](const std::string& word) {
    return has_name_or_tag(scenario, word);
  };
  if (scenario.threshold || std::ranges::any_of(excluded, is_meant)) return false;
  const bool is_nightly = contains(scenario.tags, kNightlyTag);
  if (included.empty()) return is_nightly || (in_turn && is_routine(scenario));
  return contains(included, scenario.name) ||
         ((is_nightly || is_routine(scenario)) && std::ranges::any_of(included, is_meant));
}

NightChoice night_choice(const Cluster& cluster) {
  NightChoice choice;
  if (!cluster.nights) return choice;
  for (const std::string& word : cluster.nights->scenarios) {
    if (word.starts_with('-'))
      choice.excluded.push_back(word.substr(1));
    else
      choice.included.push_back(word);
  }
  return choice;
}

}  // namespace ernstfall
