// service: what the faults of services share.
//
// A unit that is not running is refused, so that what was stopped before stays stopped.
#pragma once

#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::unit {

inline constexpr ParamSpec kUnit{
    "unit", Kind::text, "", false,
    "systemd service; defaults to the first of the cluster file's `service.units`"};

// The parameter `unit`, or what stands for it, with its ending. Errc::usage when it can be no
// service; Errc::refused for services without which nobody could undo anything: SSH, D-Bus, the
// journal, our own.
Result<std::string> unit_of(const FaultRequest& fault);

// plan_scripts() with the unit, and those without which nobody could undo anything, as the first two
// arguments; the fault's own begin at $3.
FaultPlan plan_unit(const FaultRequest& fault, const std::string& unit, const NodeProgram& program,
                    Argv args, std::string intended, std::string effect);

// unit.stop, for faults that are one with another name and a unit of their own.
Result<FaultPlan> plan_stop(const FaultRequest& fault);

}  // namespace ernstfall::faults::unit
