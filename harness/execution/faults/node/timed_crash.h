// timed_crash: a power cut that needs nobody to end it, and the choice between it and the switch.
#pragma once

#include "harness/execution/faults/fault.h"

namespace ernstfall {

// A machine is silent during shutdown and in its firmware: power control is used only much later.
inline constexpr Nanos kRestartGrace = std::chrono::minutes(2);

// The parameter `by` of a power fault.
ParamSpec way_to_cut_power();
// What `by` means on this node. Errc::refused if the node might then stay off.
Result<bool> cuts_by_crash(const FaultRequest& fault);
// Errc::refused if nobody watches, and only Ernstfall's own machine could bring the node back.
Status check_may_rely_on_switch(const FaultRequest& fault);

FaultPlan plan_timed_crash(const FaultRequest& fault, Nanos down_for);

// For a node that is back from that plan. It keeps or withdraws the node's proof that it returns by
// itself, and says so if that is news.
ScriptAction judge_return(const FaultPlan& plan, Nanos since_due, bool is_watched);

}  // namespace ernstfall
