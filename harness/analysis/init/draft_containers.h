// draft_containers: the containers on the volume, and the runbook's steps for them.
#pragma once

#include "harness/analysis/init/draft.h"

namespace ernstfall {

// Fills `draft.containers`, and `service.containers` if they are the service.
void draft_containers(const std::vector<SurveyedNode>& nodes, Draft& draft);

std::vector<OperatorStep> start_containers(const Draft& draft, const SurveyedNode& node);
std::vector<OperatorStep> stop_containers(const Draft& draft, const SurveyedNode& node);
// Comes before the mount: a container that started at boot would keep the empty folder below it.
std::vector<OperatorStep> stop_early_containers(const Draft& draft, const SurveyedNode& node);

}  // namespace ernstfall
