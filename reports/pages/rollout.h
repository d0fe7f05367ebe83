// rollout: the commands of an upgrade, for `check`, `gate` and `try-upgrade`.
#pragma once

#include "harness/analysis/check/rollout/rollout.h"
#include "reports/document.h"

namespace ernstfall {

Section rollout_section(const Rollout& rollout);  // without parts if the rollout is empty

}  // namespace ernstfall
