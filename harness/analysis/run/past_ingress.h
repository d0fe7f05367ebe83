// past_ingress: whether the service answered at its node while users, who come through the ingress,
// could not reach it.
#pragma once

#include <optional>

#include "harness/analysis/run/run_report.h"

namespace ernstfall {

// None if that was less than half of the outage, or no probe bypassed the ingress.
std::optional<PastIngress> past_ingress(const History& history, const OutageFigures& rto);

}  // namespace ernstfall
