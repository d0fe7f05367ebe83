// service: code shared by service faults.
//
// A unit that is not running is refused, so that what was stopped before stays stopped.
#pragma once

#include "harness/execution/faults/catalog.h"
#include "harness/execution/faults/node_script.h"

namespace ernstfall::faults::unit {

inline constexpr ParamSpec kUnit{
    "unit", Kind::text, "", false,
    "systemd service; defaults to the first of the cluster file's `service.units`"};

// The `unit` parameter or its equivalent, with suffix. Errc::usage if it cannot be a service;
// Errc::refused for services that any undo needs: SSH, D-Bus, the journal, Ernstfall's own.
Result<std::string> unit_of(const FaultRequest& fault);

// plan_scripts() with the unit and the units that any undo needs as the first two arguments; the
// fault's own begin at $3.
FaultPlan plan_unit(const FaultRequest& fault, const std::string& unit, const NodeProgram& program,
                    const Argv& args, std::string intended, std::string effect);

}  // namespace ernstfall::faults::unit
