// user_path: the path over the nodes, and what each node's loss takes away.
#pragma once

#include "harness/analysis/check/lint.h"
#include "reports/pages/run_words.h"

namespace ernstfall {

// `single_points` are the nodes to mark.
Picture path_picture(const UserPath& path, const Argv& nodes, const Argv& single_points,
                     Language language);
Table loss_table(const LintReport& report);
Section path_section(const LintReport& report, const View& view);

}  // namespace ernstfall
