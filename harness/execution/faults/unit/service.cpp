// service: which units a fault may target.
#include "harness/execution/faults/unit/service.h"

#include <algorithm>
#include <array>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall::faults::unit {
namespace {

// Without these a node is out of reach, or cannot be trusted to undo.
constexpr std::array<std::string_view, 8> kSpared{
    "ssh",           "sshd",           "dbus", "dbus-broker", "systemd-journald",
    "systemd-udevd", "systemd-logind", "init"};
constexpr std::string_view kEnding = ".service";

}  // namespace

Result<std::string> unit_of(const FaultRequest& fault) {
  const ParamValue& value = fault.param("unit");
  std::string unit = value.text;
  if (unit.empty()) {
    const auto* service =
        fault.cluster != nullptr && fault.cluster->service ? &*fault.cluster->service : nullptr;
    if (service == nullptr || service->units.empty())
      return fail(Errc::usage,
                  "{}: name its \"unit\", as apache2.service; the cluster file names none in "
                  "\"service.units\"",
                  fault.type.name);
    unit = service->units.front();
  }
  if (unit.empty() || starts_with_any(unit, {"-", "."}) || !is_alphanumeric(unit, "@:_.-\\"))
    return fail(Errc::usage,
                "{}: unit is \"{}\"; expected the name of a service, as apache2.service",
                fault.type.name, unit);
  for (const std::string_view other : {".socket", ".timer", ".path", ".mount", ".automount",
                                       ".swap", ".target", ".slice", ".scope", ".device"})
    if (unit.ends_with(other))
      return fail(Errc::usage, "{}: {} is no service", fault.type.name, unit);
  if (!unit.ends_with(kEnding)) unit += kEnding;
  const std::string base = unit.substr(0, unit.find_first_of("@."));
  if (contains(kSpared, base) || base.starts_with("ernstfall-"))
    return fail_at(Errc::refused, fault.node.name,
                   "{}: without {} nobody could reach the node or undo the fault", fault.type.name,
                   unit);
  return unit;
}

FaultPlan plan_unit(const FaultRequest& fault, const std::string& unit, const NodeProgram& program,
                    const Argv& args, std::string intended, std::string effect) {
  std::string spared;
  for (const std::string_view name : kSpared)
    spared += (spared.empty() ? "" : " ") + std::string(name);
  FaultPlan plan = plan_scripts(fault, program, with_more({unit, spared}, args),
                                std::move(intended), std::move(effect));
  plan.claims = {{unit, {"unit", unit}}};
  return plan;
}

}  // namespace ernstfall::faults::unit
