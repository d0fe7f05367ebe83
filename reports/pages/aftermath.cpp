// aftermath: the most urgent comes first.
#include "reports/pages/aftermath.h"

#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

void add_files_at_risk(const Aftermath::FilesAtRisk& files, Section& section) {
  if (!files.problem.empty())
    section.parts.emplace_back(
        Paragraph{{Msg::risk_incomplete, {inner(files.problem)}}, Weight::alarm});
  if (files.count == 0) return;
  section.parts.emplace_back(
      Paragraph{{Msg::risk_files, {CountValue{files.count}}}, Weight::alarm});
  Items names{Msg::risk_heading, {}};
  for (const std::string& path : files.first) names.items.emplace_back(Text(path));
  section.parts.emplace_back(std::move(names));
}

}  // namespace

void add_aftermath(const RunReport& report, Section& section) {
  const Aftermath& aftermath = report.aftermath;
  const auto alarm = [&section](Text text) {
    section.parts.emplace_back(Paragraph{std::move(text), Weight::alarm});
  };
  if (!aftermath.emergency.empty()) alarm({Msg::alarm_emergency, {inner(aftermath.emergency)}});
  std::vector<Text> repairs;
  for (const OperatorFacts& step : aftermath.repairs)
    repairs.push_back(with_note(step.step, clauses(step.node, step.detail)));
  if (!repairs.empty()) alarm({Msg::alarm_repaired, {repairs}});
  if (!report.pending.empty())
    alarm({Msg::alarm_pending, {report.pending}});
  else if (!report.journal_problem.empty())
    alarm(sentences({Msg::alarm_broken, {inner(report.journal_problem)}}, Msg::alarm_finish));
  if (!report.aborted.empty()) alarm({Msg::alarm_early, {inner(report.aborted)}});
  if (aftermath.files_at_risk) add_files_at_risk(*aftermath.files_at_risk, section);
  if (const auto took_ns = aftermath.protection_took_ns)
    section.parts.emplace_back(Paragraph{{Msg::run_protected, {DurationValue{to_ms(*took_ns)}}}});
  if (const auto& accepted = report.accepted_residue)
    section.parts.emplace_back(Paragraph{
        {Msg::run_accepted_residue,
         {UtcValue{accepted->utc}, accepted->reason, join(accepted->differences, "; ")}}});
  Items notes{Msg::heading_notes, {}};
  const auto lines = [](const std::string& text) {
    return inner(text == "nothing" ? Text(Msg::run_nothing) : Text(text));
  };
  for (const Aftermath::Note& note : aftermath.notes)
    notes.items.emplace_back(
        Text(Msg::run_changed, {note.node, note.section, lines(note.was), lines(note.is)}));
  if (!notes.items.empty()) section.parts.emplace_back(std::move(notes));
}

}  // namespace ernstfall
