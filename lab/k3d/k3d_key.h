// k3d_key: `k3d` of a topology file.
#pragma once

#include "harness/input/config/keys.h"
#include "lab/topology.h"

namespace ernstfall {

// Manifests are relative to `folder`. Without one they are not looked for.
void k3d_key(yaml::Keys& keys, Topology& lab, const std::filesystem::path& folder);

}  // namespace ernstfall
