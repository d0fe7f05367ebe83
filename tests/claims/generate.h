// generate: the history of a run with its outages and mishaps, as a seed chooses them.
#pragma once

#include "tests/mocks/synthetic_run.h"

namespace ernstfall::claims {

mocks::SyntheticRun generate_run(std::uint64_t seed);

}  // namespace ernstfall::claims
