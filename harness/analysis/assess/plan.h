// plan: the runs that an assessment needs, from scenario files and a cluster.
#pragma once

#include <string>
#include <vector>

#include "harness/analysis/assess/assessment.h"

namespace ernstfall {

// A scenario with this tag is part of the assessment if it injects a required fault.
inline constexpr const char* kAssessTag = "assess";

struct PlannedScenario {
  const Scenario* scenario = nullptr;
  std::vector<std::size_t> needs;  // indices in AssessPlan::needs
  std::optional<EverydayKind> event = {};
};
struct AssessPlan {
  std::vector<FaultNeed> needs;
  std::vector<PlannedScenario> scenarios;  // in the order of their first fault
  std::vector<std::size_t> missing;        // needs no scenario covers
  std::vector<EverydayKind> missing_events;
};

// How the scenario would look as a run in which everything went as written.
RunRow as_run(const Scenario& scenario, const Cluster& cluster);

// For each fault and everyday event: all tagged scenarios that inject it, or else the first that injects it.
// Errc::usage: as needs_of().
Result<AssessPlan> plan_assessment(const std::vector<Scenario>& scenarios, const Cluster& cluster);

}  // namespace ernstfall
