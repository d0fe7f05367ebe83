// rate_calibration: sends the scenario's own probe and load requests for a few seconds, and fits the
// scenario to the service's capacity.
#pragma once

#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/execution/run/traffic/service_rates.h"
#include "harness/foundation/core/say.h"
#include "harness/foundation/history/history.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Every probe and load of the scenario that uses the service, at its full rate.
std::vector<ServiceQuestion> service_questions(const Scenario& scenario);

// Returns the scenario with a rate for every service probe and load, and a long enough baseline;
// `history` gets kinds::kRates from `run`. Writes to the run's folder on the service, which stays
// until the run ends, or is removed on error. Errc::refused: the service cannot sustain the fixed
// rates. Other errors come from starting a probe.
Result<Scenario> fit_rates(const NodeSet& nodes, const Scenario& scenario,
                           const std::string& run_id, HistoryWriter& history, SourceId run,
                           const std::stop_token& stop, const Say& say = {});

}  // namespace ernstfall
