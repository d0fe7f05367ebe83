// outage_result: one outage as a report has it: its figures, its phases and its cause.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/analysis/run/path/result.h"
#include "harness/analysis/verdict/outage_figures.h"

namespace ernstfall {

struct StepType;  // see harness/analysis/run/recovery/steps.h

NameTable<OutageOrigin> enum_names(OutageOrigin);
Text how_recovered(RecoveredBy value);  // "recovered by itself", "not recovered"

struct PhaseSpan {
  const StepType* until = nullptr;  // the step that ended it
  TimeNs begin = 0;
  TimeNs end = 0;
  Text proof = {};  // the event that ended it
  // Bounds on its duration, from the bounds of both ends.
  TimeNs lower_ns = 0;
  TimeNs upper_ns = 0;
  bool unordered = false;  // its end may have preceded the previous phase's end
  Text governed_by = {};   // the setting that determines its length; empty: none is known
  bool beside = false;     // users did not wait for this step, but for a later one
};

// While users were cut off, a node still answered requests that bypassed the ingress.
struct PastIngress {
  std::string node;
  double answered_ms = 0;
};

struct OutageResult : OutageFigures {
  std::string probe;                  // the source that decided
  std::optional<double> reaction_ms;  // it includes the operator's, which the scenario assumes
  std::vector<PhaseSpan> phases;      // from its first failure until the service answers
  std::optional<TimeNs> promoted_at;  // when a node first became Primary while it lasted
  PathCause cause;
  std::optional<PastIngress> past_ingress;  // for most of it
};

}  // namespace ernstfall
