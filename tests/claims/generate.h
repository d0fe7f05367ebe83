// generate: the history of a run with up to four outages, as a seed chooses it.
#pragma once

#include "tests/mocks/synthetic_run.h"

namespace ernstfall::claims {

mocks::SyntheticRun generate_run(std::uint64_t seed);

}  // namespace ernstfall::claims
