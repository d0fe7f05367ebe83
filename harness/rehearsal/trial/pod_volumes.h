// pod_volumes: gives a pod its volumes on the standby.
#pragma once

#include "harness/rehearsal/trial/pod_settings.h"
#include "harness/rehearsal/trial/trial.h"

namespace ernstfall::trial {

// Returns ContainerParts::volumes. Host paths and claims keep what earlier rounds wrote; the others are new.
Result<Settings> make_volumes(const Site& site, const Pod& pod, int round);

}  // namespace ernstfall::trial
