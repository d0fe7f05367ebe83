// runbook_parts: a step whose action is not known stays where it is.
#include "harness/analysis/outage/runbook_parts.h"

#include "harness/input/cluster/roles.h"
#include "harness/input/cluster/step.h"
#include "harness/input/scenario/directions.h"

namespace ernstfall::outage {
namespace {

Result<Steps> half_of_failback(const Cluster& cluster, const std::string& from,
                               const std::string& to, bool leaves) {
  ERNSTFALL_TRY(Steps steps, failback_steps(cluster, from, to));
  std::erase_if(steps, [&](const OperatorStep& step) {
    return (step.on == from && !calls_kubectl(step)) != leaves;
  });
  if (steps.empty()) return fail(Errc::usage, "the runbook has no such steps");
  return steps;
}

}  // namespace

Result<Steps> failover_steps(const Cluster& cluster, const Argv& gone, const std::string& standby) {
  ERNSTFALL_TRY(const Runbook runbook, runbook_between(cluster, gone.front(), standby));
  return steps_without(runbook.steps, with_primary(cluster, gone.front()), gone);
}

Result<Steps> failback_steps(const Cluster& cluster, const std::string& from,
                             const std::string& to) {
  ERNSTFALL_TRY(const Runbook runbook, runbook_between(cluster, to, from));
  return steps_without(runbook.restore, with_primary(cluster, to), {});
}

Result<Steps> leaving_steps(const Cluster& cluster, const std::string& from,
                            const std::string& to) {
  return half_of_failback(cluster, from, to, true);
}

Result<Steps> arriving_steps(const Cluster& cluster, const std::string& from,
                             const std::string& to) {
  return half_of_failback(cluster, from, to, false);
}

bool mounts(const OperatorStep& step, const std::string& mount) {
  const ParsedStep parsed = parse_step(step.run);
  return parsed.only_does(StepAction::mount, mount) ||
         parsed.only_does(StepAction::start, mount_unit(mount));
}

bool unmounts(const OperatorStep& step, const std::string& mount) {
  const ParsedStep parsed = parse_step(step.run);
  return parsed.only_does(StepAction::unmount, mount) ||
         parsed.only_does(StepAction::stop, mount_unit(mount));
}

bool promotes(const OperatorStep& step, const std::string& resource) {
  return parse_step(step.run).only_does(StepAction::promote, resource);
}

bool demotes(const OperatorStep& step, const std::string& resource) {
  const ParsedStep parsed = parse_step(step.run);
  return !parsed.is_forced && parsed.only_does(StepAction::demote, resource);
}

}  // namespace ernstfall::outage
