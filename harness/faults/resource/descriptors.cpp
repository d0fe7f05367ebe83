// resource.descriptors: the processes of a unit can open no more files or connections.
#include <array>

#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::resource::descriptors {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue unit, param_of(kFault, step, "unit"));
  ERNSTFALL_TRY(const ParamValue leave, param_of(kFault, step, "leave"));
  const std::string& name = unit.text;
  bool plain = name.find('.') != std::string::npos && name.find('-') != 0;
  for (const char c : name)
    plain = plain && (std::isalnum(static_cast<unsigned char>(c)) != 0 ||
                      std::string_view("@:._\\-").find(c) != std::string_view::npos);
  if (!plain)
    return fail(Errc::usage, "resource.descriptors: unit is \"{}\"; expected a unit's whole name",
                name);
  if (name == "ssh.service" || name == "sshd.service" || name == "init.scope")
    return fail_at(Errc::refused, target.node.name,
                   "resource.descriptors: without {} nobody could undo it", name);
  if (leave.number < 0 || leave.number > 1e6)
    return fail(Errc::usage, "resource.descriptors: leave is {}; expected 0 to 1000000",
                leave.text);
  return plan_scripts(
      target, {embedded::resource_descriptors_sh}, {name, leave.text},
      fmt::format("let the processes of {} open only {} more files", name, leave.text),
      name + " can open no more files than intended");
}

constexpr std::array kParams{
    ParamSpec{"unit", ParamValue::Kind::text, "", true, "systemd unit, such as apache2.service"},
    ParamSpec{"leave", ParamValue::Kind::integer, "0", false,
              "how many files and connections each process may still open"}};

const FaultType kFault{
    .name = "resource.descriptors",
    .summary = "exhaust a unit's file descriptors",
    .params = kParams,
    .precondition = "an active unit on the node",
    .confirmed_by = "/proc/PID/limits and /proc/PID/fd: every number below the limit is in use",
    .undone_by =
        "each process gets back its own limits, and those started meanwhile get them as well; "
        "proven by /proc/PID/limits",
    .plan = plan,
    .needs_own_kernel = true,
};

}  // namespace ernstfall::faults::resource::descriptors
