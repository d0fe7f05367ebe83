// trial: what one run of a suite proves: it held, it broke, or nothing.
#pragma once

#include "harness/analysis/table/row.h"
#include "harness/execution/suite/search.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

struct Trial {
  TrialOutcome outcome = TrialOutcome::unclear;
  Text why = {};  // why it broke, or why it does not count; empty when it held
};

//   unclear  dirty; ended by the user; no steady state before it; the fault not seen to take
//            effect; a history that is cut; otherwise inconclusive
//   broke    an expectation or a check violated (even if a stop condition ended the fault early);
//            of a threshold: more bad answers, or slower ones, than `broken_when` allows
//   held     everything else; a threshold also needs requests while the fault was in effect
// `threshold` is nullptr for repeats.
Trial judge_trial(const RunRow& run, const Threshold* threshold);

}  // namespace ernstfall
