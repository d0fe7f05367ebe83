// first_alarm: how long monitoring took to report the fault.
#pragma once

#include <optional>

#include "harness/analysis/run/run_report.h"

namespace ernstfall {

std::optional<AlarmResult> first_alarm(const RunFacts& facts);

}  // namespace ernstfall
