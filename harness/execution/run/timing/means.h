// means: whether a cluster has what it takes to serve users again while a fault lasts. Pure.
//
// A scenario with `survives: if-able` holds a cluster to that only where it has the means, so that
// a cluster without a failover is not failed every night for what it never claimed. Means that
// have been removed leave no trace on the nodes, so an earlier run that survived counts as well.
#pragma once

#include "harness/execution/run/preflight.h"

namespace ernstfall {

// `earlier`: what the latest runs of this scenario showed.
Survival survival_of(const Scenario& scenario, const Cluster& cluster, const PreflightResult& plan,
                     const EarlierRuns& earlier);

}  // namespace ernstfall
