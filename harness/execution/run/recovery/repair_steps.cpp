// repair_steps: the undo is open like a fault's, so that `heal` and the supervisor finish it.
#include "harness/execution/run/recovery/repair_steps.h"

#include <nlohmann/json.hpp>

#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/step.h"

namespace ernstfall {
namespace {

// The journal would mask a secret, and a step with a mask cannot be run.
bool is_owed_resumption(const RemoteAction& step) {
  const ParsedStep parsed = parse_step(step.argv);
  return parsed.only() != nullptr && parsed.does(StepAction::resume) &&
         step.masked().secrets.empty();
}

}  // namespace

Status take_repair(const NodeSet& nodes, Journal& journal, const std::vector<RemoteAction>& steps,
                   const StepReport& report, const std::stop_token& stop) {
  std::vector<RemoteAction> owed = steps;
  std::erase_if(owed, std::not_fn(is_owed_resumption));
  if (owed.empty()) return take_steps(nodes, steps, report, stop);
  // It names no node, so that its failure keeps nobody from switching that node on.
  UndoEntry undo;
  undo.id = kResumeUndoId;
  undo.what = "runbook.suspend for the repair";
  undo.undo.assign(owed.begin(), owed.end());
  // Users must not wait for a disk of ours, so the repair goes on without these records.
  (void)journal.record("undo-planned", undo_to_json(undo));
  (void)journal.record("applying", {{"id", undo.id}});
  Status repaired = take_steps(nodes, steps, report, stop);
  const Status resumed = repaired ? repaired : take_steps(nodes, owed, report, {});
  (void)(resumed ? journal.record("clean", {{"id", undo.id}})
                 : journal.leave_open(undo, message_of(resumed.error()), false));
  return repaired;
}

}  // namespace ernstfall
