// cause: which hop kept users waiting, with its evidence and what to do about it.
#pragma once

#include "reports/analysis/recovery/timeline.h"

namespace ernstfall {

// `timeline` is the one that knows nothing of the path yet.
PathResult judge_path(const RecoveryInput& run, const RtoResult& rto, const Timeline& timeline);

}  // namespace ernstfall
