// result: a run's result.json, from which its row is also made.
#pragma once

#include "harness/analysis/run/run_report.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {

OrderedJson result_json(const RunReport& report);

void json_fields(JsonFields& fields, const RehearsalResult& rehearsal);
void json_fields(JsonFields& fields, const TrialResult& trial);
void json_fields(JsonFields& fields, const KindResult& kind);
void json_fields(JsonFields& fields, const CapacityResult& ramp);
void json_fields(JsonFields& fields, const Impact& step);
// The parts that have a file of their own.
void outages_fields(JsonFields& fields, const RunReport& report);
void timeline_fields(JsonFields& fields, const RunReport& report);

}  // namespace ernstfall
