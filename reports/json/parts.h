// parts: what the JSON documents of several judges share.
#pragma once

#include "harness/analysis/assess/assessment.h"
#include "harness/analysis/compare/comparison.h"
#include "harness/analysis/run/json/result.h"
#include "reports/render.h"

namespace ernstfall {

struct Rollout;
struct Situation;

void left_out_fields(JsonFields& fields, const RunFinding& out);
// A setting that differs between runs that are not compared with others.
void difference_fields(JsonFields& fields, const EnvironmentDifference& difference);

void json_fields(JsonFields& fields, const Assessment& assessment);
void json_fields(JsonFields& fields, const ComparisonReport& report);
void json_fields(JsonFields& fields, const Rollout& rollout);
void json_fields(JsonFields& fields, const Year& year);
void situation_fields(JsonFields& fields, const Situation& now);

}  // namespace ernstfall
