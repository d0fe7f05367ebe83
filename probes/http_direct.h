// http_direct: probes the service, bypassing the ingress.
#pragma once

#include <vector>

#include "probes/probe.h"

namespace ernstfall {

// `specs`, plus a copy of the first http.get that bypasses the ingress for each node with a direct
// URL, unless the scenario already probes there.
std::vector<ProbeSpec> with_direct_pages(std::vector<ProbeSpec> specs, const Cluster& cluster);

}  // namespace ernstfall
