// acceptance: written and read back.
#include "harness/analysis/run/acceptance.h"

#include "harness/foundation/core/json_fields.h"

namespace ernstfall {

void json_fields(JsonFields& fields, Acceptance& acceptance) {
  fields("state", acceptance.state);
  fields("reason", acceptance.by.reason);
  fields("until", acceptance.by.until);
  fields.ms("rto_max_ms", acceptance.by.rto_max);
  fields("lost_max", acceptance.by.lost_max);
  fields.ms("redundancy_max_ms", acceptance.by.redundancy_max);
  fields("worse", acceptance.worse);
}

}  // namespace ernstfall
