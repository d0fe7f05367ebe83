// true_dates: keeps a night whose clock was ahead from passing for the newest one.
#pragma once

#include "harness/analysis/table/run_table.h"

namespace ernstfall {

// Such a night and its runs get the date of the night before it, which is the earliest that they
// can have. What lies in the future and follows no known night is left out.
RunTable with_true_dates(RunTable table, const std::string& now_utc);

}  // namespace ernstfall
