// night_look: how users fare now, and what `check` finds. A nightly run begins and ends with this.
#pragma once

#include "harness/analysis/check/lint.h"
#include "harness/analysis/night/night.h"
#include "harness/execution/inject/world.h"

namespace ernstfall {

// Another run of this cluster file holds the cluster, and its fault would pass for an outage.
bool is_under_test(const Cluster& cluster);
// Sets `users` and `first_aid`, and returns the result of `check`. Outside the allowed hours, it
// only reads. After any error, how users fare is unknown. Errc::busy: the nodes show that a run
// holds the cluster, and that it lives.
Result<LintReport> look_at_cluster(NightReport& night, const Cluster& cluster, const World& world,
                                   const std::stop_token& stop);

// Why a run could not start, in a night's terms. Preflight judges the cluster: what it
// cannot reach, or finds unfit, is not tested, and neither is anything after it.
NotRun why_not_begun(const Error& error);
// Why a run has found the cluster unfit: `unwell`, unless the trouble is this machine's own.
// `seen_by_run`: how users fared then, if it has said so.
NotRun whose_trouble(const NightReport& night, const std::optional<UsersState>& seen_by_run,
                     const Cluster& cluster, const World& world, const std::stop_token& stop);

}  // namespace ernstfall
