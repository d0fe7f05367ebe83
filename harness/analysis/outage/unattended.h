// unattended: the part of the advice that a recovery may follow while nobody watches. Pure.
#pragma once

#include "harness/analysis/outage/advice.h"

namespace ernstfall::outage {

// The first option that brings users back, loses nothing, stops nothing, and needs nobody to make sure
// of anything. nullptr: there is none. A failover from a copy that cannot be examined is never one.
const Option* unattended_option(const Advice& advice);
// Otherwise it only prepares the next advice.
bool starts_service(const Option& option);
// Whether the advice may change by itself, as when a link returns.
bool may_pass(const Advice& advice);

}  // namespace ernstfall::outage
