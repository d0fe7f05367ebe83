// power_cuts: what the power cuts on copies say together, in this run and the ones before it. Pure.
#pragma once

#include "harness/foundation/history/cut_tally.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

struct RunFacts;

struct PowerCuts : CountedCuts {
  CutTally earlier;  // of runs on the same state of the cluster
  Text no_start;     // why the service did not start on the first such copy of this run

  CutTally all() const { return own + earlier; }
};
void json_fields(JsonFields& fields, PowerCuts& cuts);

PowerCuts power_cuts_of(const RunFacts& facts);

// Each is empty if the cuts do not show it.
Text failed_starts_text(const PowerCuts& cuts);  // "7 of 20 power cuts ... unable to start: ..."
Text other_harms_text(const PowerCuts& cuts);    // "4 of 20 power cuts on copies lost uploads"
Text no_harm_text(const PowerCuts& cuts);        // how rare a harm is at most, or that they are few
// Whether it has one of the first two in it.
bool tells_harm_of_cuts(const Text& text);

}  // namespace ernstfall
