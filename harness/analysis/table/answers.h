// answers: what users got while a run's fault was in effect.
#pragma once

#include <optional>

#include "harness/analysis/run/run_report.h"

namespace ernstfall {

// All samples of service probes that were scheduled from when the first fault was seen to take
// effect until the undo of the last one began. Those that Ernstfall itself missed are left out.
struct AnswersDuringFault {
  std::uint64_t good = 0;
  std::uint64_t bad = 0;
  bool answered = false;  // some good answer came; a slot that was held back has none of its own
  // For the service probe with the slowest good answers (latency.h); none: too few.
  std::optional<double> p99_ms;

  std::optional<double> error_rate_percent() const;  // none: no requests
};
AnswersDuringFault answers_during_fault(const RunReport& report, const History& history);

}  // namespace ernstfall
