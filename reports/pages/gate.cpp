// gate: the page of an upgrade: go ahead or stop, what is in the way, what has changed, and the tests.
#include "harness/analysis/gate/gate.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/rehearsal.h"
#include "reports/pages/rollout.h"
#include "reports/pages/run_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

constexpr std::size_t kChangesOnConsole = 20;

Section changes_section(const GateReport& gate, const View& view) {
  const GatePlan& plan = gate.plan;
  const auto value = [](const std::string& text) {
    return text.empty() ? Text(Msg::trend_not_set) : Text(text);
  };
  Table table{{}, {{{}}, {Msg::gate_before}, {Msg::trend_col_now_is}}};
  for (const SettingChange& change : plan.changes)
    if (!view.brief() || table.rows.size() < kChangesOnConsole)
      table.rows.push_back({change.what, value(change.before), value(change.now)});
  const std::size_t more = plan.changes.size() - table.rows.size();
  const UtcValue since{plan.since_utc};
  Section section{{Msg::gate_changes, {since}}, {std::move(table)}};
  if (more > 0) section.parts.emplace_back(Paragraph{{Msg::overview_and_more, {CountValue{more}}}});
  if (plan.since_lacks_inventory)
    section.parts.emplace_back(Paragraph{{Msg::gate_no_inventory, {since}}});
  return section;
}

Section runs_to_compare(const GatePlan& plan) {
  const auto count = [](const Argv& runs, std::size_t violated) {
    return violated == 0
               ? Text(CountValue{runs.size()})
               : Text(Msg::gate_of_them_violated, {CountValue{runs.size()}, CountValue{violated}});
  };
  Table table{{}, {{Msg::fact_scenario}, {Msg::gate_before, true}, {Msg::trend_col_now_is, true}}};
  for (const GateScenario& one : plan.scenarios)
    table.rows.push_back(
        {one.name, count(one.before, one.violated_before), count(one.now, one.violated_now)});
  return {Msg::gate_runs, {std::move(table)}};
}

// What the gate has not seen, and what it still has to run.
Section open_points(const GateReport& gate) {
  Section section;
  const auto add = [&section](const Text& text) { section.parts.emplace_back(Paragraph{text}); };
  if (!gate.cost.empty()) add({Msg::gate_cost, {gate.cost}});
  if (gate.rehearsal.state == GateRehearsal::State::refused)
    add({Msg::gate_rehearsal_refused, {inner(gate.rehearsal.why)}});
  if (!gate.nodes_without_packages.empty())
    add({Msg::gate_no_packages, {join(gate.nodes_without_packages, ", ")}});
  if (!gate.unread_parts.empty()) add({Msg::gate_unread, {join(gate.unread_parts, ", ")}});
  if (gate.outcome == Verdict::pass && !gate.plan.changes.empty() && gate.plan.scenarios.empty())
    add(Msg::gate_no_faults);
  return section;
}

Section links_to_runs(const GateReport& gate, const View& view) {
  Items links;
  for (const std::filesystem::path folder : {gate.trial_folder, gate.rehearsal.folder})
    if (!folder.empty())
      links.items.emplace_back(
          Link{relative_link(folder / "report.html", view.folder), folder.filename().string()});
  return {Msg::gate_reports, {std::move(links)}};
}

}  // namespace

Document page_of(const GateReport& gate, const View& view) {
  LintReport obstacles = gate.check;
  obstacles.rollout = {};  // its commands come last, where a terminal leaves them
  Document page = page_of(obstacles, view);
  page.title = {Msg::gate_title, {gate.cluster}};
  page.finding = {tone_of(gate.outcome), named(kGateVerdicts, gate.outcome).words, gate.why};
  add_caveats(page.finding, gate.caveats);
  if (const Risks serious = where(gate.risks, &Risk::is_serious);
      !serious.empty() && gate.outcome != Verdict::fail) {
    page.finding.meaning = sentences({gate.why, Msg::risk_remains, serious.front().what});
    page.finding.tone = tone_beside(serious, page.finding.tone);
  }
  if (gate.check.verdict() == LintOutcome::State::passed) page.sections.clear();
  page.sections.push_back(open_points(gate));
  if (gate.trial && !gate.trial->steps.empty()) page.sections.push_back(trial_section(*gate.trial));
  if (!gate.plan.since_utc.empty()) page.sections.push_back(changes_section(gate, view));
  page.sections.push_back(runs_to_compare(gate.plan));
  if (gate.comparison) {
    Document comparison = page_of(*gate.comparison, view);
    for (Section& section : comparison.sections) page.sections.push_back(std::move(section));
    page.footer = comparison.footer;
  }
  page.sections.push_back(rollout_section(gate.check.rollout));
  if (!view.brief()) page.sections.push_back(links_to_runs(gate, view));
  return page;
}

}  // namespace ernstfall
