// assessment_glance: the first screen of an assessment, and what its predictions rest on.
#pragma once

#include "harness/analysis/assess/assessment.h"
#include "reports/render.h"

namespace ernstfall {

Finding class_finding(const Assessment& assessment);
Part nodes_picture(const Assessment& assessment, const Argv& single_points, const View& view);
Section glance_section(const Assessment& assessment, const View& view);
Section sources_section(const Assessment& assessment, const View& view);
// In place of tables without a figure, as long as no fault has a run.
Section untested_section(const Assessment& assessment);

}  // namespace ernstfall
