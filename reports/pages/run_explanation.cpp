// run_explanation: why a run came out so, the state in which it left the cluster, and what to do next.
#include "harness/analysis/run/advice.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/run_sections.h"
#include "reports/pages/run_words.h"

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

// The most urgent comes first.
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
  if (!report.aborted.empty() && !report.spoiled.quotes(report.aborted))
    alarm({Msg::alarm_early, {inner(report.aborted)}});
  if (!aftermath.overdue_order.empty() && !report.why.quotes(aftermath.overdue_order))
    alarm({Msg::alarm_overdue_order, {inner(aftermath.overdue_order)}});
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

Items first_steps(const RunReport& report) {
  const std::vector<Text>& all = report.next_steps;
  const bool has_cost = all.front().id == Msg::next_with_cost;
  const Text first = has_cost ? all.front().parts().front() : all.front();
  const Text title =
      with_note(Msg::heading_first_step, has_cost || all.size() > 1 ? Msg::run_more : Text());
  if (report.outage_step == 0) return {title, {first}};
  return {title,
          {labelled(Msg::run_against_loss, first),
           labelled(Msg::run_against_outage, all.at(report.outage_step))}};
}

// Steps are numbered in their order; an alternative gets a list of its own.
void add_advice(const RunReport& report, const View& view, Section& section) {
  const std::vector<Text>& all = report.next_steps;
  if (all.empty()) return;
  if (report.steps_seek_verdict) {
    section.parts.emplace_back(Items{Msg::heading_conclusive, {all.begin(), all.end()}});
    return;
  }
  // Where the data is in danger, the later steps are as urgent as the first.
  if (view.one_screen && report.cluster_class != ClusterClass::unsafe && !report.is_rehearsal()) {
    section.parts.emplace_back(first_steps(report));
    return;
  }
  const std::vector<Text>& instead = report.alternative.steps;
  section.parts.emplace_back(Items{Msg::heading_next, {all.begin(), all.end()}, true});
  section.parts.emplace_back(
      Items{title_of(report.alternative), {instead.begin(), instead.end()}, true});
}

}  // namespace

Section run_explanation(const RunReport& report, const View& view) {
  Section section;
  if (!report.is_rehearsal()) {
    section.title = Msg::heading_why;
    const bool has_two = report.why.id == Msg::why_outage_and_data;
    for (const Text& story : has_two ? report.why.parts() : std::vector{report.why})
      section.parts.emplace_back(Paragraph{story, Weight::lead});
  }
  section.parts.emplace_back(Paragraph{
      acceptance_text(report.accepted, report.longest_outage().outage(), report.rpo.unusable())});
  if (report.in_docker) section.parts.emplace_back(Paragraph{Msg::limit_docker});
  add_aftermath(report, section);
  if (!view.one_screen && report.rates && (report.rates->lowered() || !report.rates->known()))
    section.parts.emplace_back(Paragraph{{Msg::run_rates, {inner(rates_text(report))}}});
  add_advice(report, view, section);
  if (!scenario_words(report.title, report.effect, view).empty() && !view.brief())
    section.parts.emplace_back(Paragraph{{Msg::expected_by, {report.effect}}, Weight::small});
  return section;
}

}  // namespace ernstfall
