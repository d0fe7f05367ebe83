// user_load: the sections about a household's uploads, and about capacity.
#pragma once

#include "reports/document.h"
#include "reports/render.h"

namespace ernstfall {

Section household_section(const RunReport& report);
Section capacity_section(const RunReport& report, const View& view);
Text capacity_text(const CapacityResult& ramp);

}  // namespace ernstfall
