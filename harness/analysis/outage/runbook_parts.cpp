// runbook_parts: a step is recognised by its words, and one that is not stays where it is.
#include "harness/analysis/outage/runbook_parts.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/scenario/directions.h"

namespace ernstfall::outage {
namespace {

bool has_words(const OperatorStep& step, const Argv& words) {
  return std::ranges::all_of(words, [&step](const std::string& word) {
    return std::ranges::any_of(step.run, [&word](const std::string& own) {
      return own == word || own.ends_with("bin/" + word);
    });
  });
}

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
  return has_words(step, {"mount", mount}) || has_words(step, {"start", mount_unit(mount)});
}

bool unmounts(const OperatorStep& step, const std::string& mount) {
  return has_words(step, {"umount", mount}) || has_words(step, {"stop", mount_unit(mount)});
}

bool promotes(const OperatorStep& step, const std::string& resource) {
  return has_words(step, {"drbdadm", "primary", resource});
}

}  // namespace ernstfall::outage
