// night_result: goes by the report in memory, and by the journal, whose room was reserved.
#include "harness/commands/night/night_result.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

RunSummary summary_in_any_case(const MadeRun& made) {
  if (made.summary) return *made.summary;
  RunSummary run = summary_of(Json::parse(render_json(made.loaded.report)));
  run.folder = made.folder.string();
  return run;
}

Text what_was_done(const MadeRun& made) {
  const Result<JournalState> journal = read_journal(made.folder);
  std::vector<Text> done;
  for (const UndoEntry& one : journal ? journal->undos : std::vector<UndoEntry>()) {
    if (one.stage == UndoEntry::Stage::fault && one.applied) add_once(done, Text(one.what));
    // A failback is only tried after the service has moved.
    if (one.id == kRunbookUndoId && one.tries > 0) done.emplace_back(Msg::ni_done_failback);
  }
  if (done.empty()) done.emplace_back(journal ? Msg::ni_done_nothing : Msg::ni_done_unknown);
  return {Msg::ni_not_stored, {made.loaded.report.scenario, done, made.summary.error().what}};
}

Text what_is_left(const RunReport& report) {
  if (!report.aftermath.emergency.empty())
    return {Msg::alarm_emergency, {inner(report.aftermath.emergency)}};
  return report.pending.empty() ? Text() : Text(Msg::alarm_pending, {report.pending});
}

}  // namespace ernstfall
