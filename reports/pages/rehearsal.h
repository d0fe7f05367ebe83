// rehearsal: what the page of a run says about a rehearsal.
#pragma once

#include "probes/checks/rehearsal.h"
#include "reports/document.h"

namespace ernstfall {

Section rehearsal_section(const RehearsalResult& rehearsal);

}  // namespace ernstfall
