// run_verdict: what a run comes to, and which class of cluster it shows.
#pragma once

#include "harness/foundation/core/exit_code.h"
#include "harness/foundation/lang/named.h"

namespace ernstfall {

enum class RunVerdict { pass, inconclusive, violated, dirty };  // from best to worst
NameTable<RunVerdict> enum_names(RunVerdict);
ExitCode exit_code_for(RunVerdict verdict);

enum class ClusterClass { ha, data_ha, backup_like, unsafe, unknown };
NameTable<ClusterClass> enum_names(ClusterClass);  // its words say what it means, in one sentence
// From bad (0: unsafe, or not known) to good (3: ha).
int class_rank(ClusterClass value);

}  // namespace ernstfall
