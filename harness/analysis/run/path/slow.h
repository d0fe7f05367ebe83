// slow: finds the part of an outage in which the health page answered again.
#pragma once

#include "harness/foundation/history/history.h"

namespace ernstfall {

// The start of the last part of an outage, in which the health page answered while the requests of
// `probe` ran into their timeout. None if that part is too short to tell.
std::optional<TimeNs> only_slow_from(const History& history, const Source& probe, TimeNs down,
                                     TimeNs up);

}  // namespace ernstfall
