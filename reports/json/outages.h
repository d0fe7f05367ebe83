// outages: the parts of result.json that are about a run's outages.
#pragma once

#include "reports/json/parts.h"

namespace ernstfall {

OrderedJson at_ms(const std::optional<TimeNs>& at);
OrderedJson phases_json(const std::vector<PhaseSpan>& phases);
// About the longest outage that is judged.
OrderedJson rto_json(const RunReport& report);
OrderedJson outages_json(const RunReport& report);

}  // namespace ernstfall
