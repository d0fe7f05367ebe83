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
  journal.note(Record::undo_planned, undo_to_json(undo));
  journal.note(Record::applying, {{"id", undo.id}});
  Status repaired = take_steps(nodes, steps, report, stop);
  if (const Status resumed = repaired ? repaired : take_steps(nodes, owed, report, {}))
    journal.note(Record::clean, {{"id", undo.id}});
  else
    journal.leave_open(undo, Open::failed, message_of(resumed.error()));
  return repaired;
}

Status take_first_aid(const NodeSet& nodes, Journal& journal, const FirstAid& aid,
                      const StepReport& report, const std::stop_token& stop) {
  ERNSTFALL_TRY(std::vector<RemoteAction> steps, runbook_actions(aid.safe_steps, nodes.cluster()));
  for (RemoteAction& step : steps)
    if (step.name.empty()) step.name = shell_quote(step.masked().words);
  const JournalState run = journal.state();
  const bool moves = !aid.serves_from.empty() && aid.serves_from != run.former_primary();
  if (moves && run.open(kRunbookUndoId) == nullptr) owe_failback(nodes.cluster(), journal);
  return take_repair(nodes, journal, steps, report, stop);
}

}  // namespace ernstfall
