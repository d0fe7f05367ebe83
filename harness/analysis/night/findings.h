// findings: what `check` says in a night, held against the night before.
#pragma once

#include "harness/analysis/check/lint.h"
#include "harness/analysis/night/night.h"

namespace ernstfall {

// A night that cannot look must not make old findings news again.
void carry_findings(NightReport& night, const NightReport& before);
// Replaces the reason `unwell`. If the trouble is this machine's own, what `check` has missed or
// failed to reach says nothing about the cluster, and the findings of `before` stand.
void blame(NightReport& night, NotRun reason, const NightReport& before);
void take_findings(NightReport& night, const LintReport& report);
void note_move(NightReport& night, const Situation& now, const Cluster& cluster);

}  // namespace ernstfall
