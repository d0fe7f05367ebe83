// traefik: what Traefik 2 understands and Traefik 3 does not.
#pragma once

#include <string>
#include <vector>

#include "harness/foundation/core/result.h"

namespace ernstfall {

// `lists` are the API's, in JSON. Each result names an object and what is outdated in it.
Result<std::vector<std::string>> outdated_for_traefik_3(const std::vector<std::string>& lists);

}  // namespace ernstfall
