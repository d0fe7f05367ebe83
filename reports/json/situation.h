// situation: the advice in an outage, and the state that it rests on, in `check --json`.
#pragma once

#include "harness/analysis/outage/situation.h"
#include "reports/json/parts.h"

namespace ernstfall {

OrderedJson json_situation(const Situation& now);

}  // namespace ernstfall
