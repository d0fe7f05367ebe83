// gate: what the page of an upgrade says: go on or stop, what is in the way, what was upgraded, and the comparison.
#include "harness/analysis/gate/gate.h"

#include "harness/foundation/lang/messages.h"
#include "reports/pages/rehearsal.h"
#include "reports/pages/run_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

Msg gate_meaning(const GateReport& gate) {
  if (gate.check.verdict() == LintOutcome::State::found) return Msg::gate_not_now;
  if (gate.check.verdict() == LintOutcome::State::unknown) return Msg::gate_not_asked;
  if (!gate.comparison)
    return gate.outcome == Verdict::pass ? Msg::gate_baseline : Msg::gate_too_few;
  return gate.outcome == Verdict::pass   ? Msg::gate_as_good
         : gate.outcome == Verdict::fail ? Msg::gate_worse
                                         : Msg::gate_not_enough;
}

Finding gate_finding(const GateReport& gate) {
  return {tone_of(gate.outcome), named(kGateVerdicts, gate.outcome).words,
          sentences(gate.trial ? gate.trial->summary : Text(),
                    gate.is_held_by_trial() ? Text() : gate_meaning(gate))};
}

Table upgraded(const GatePlan& plan) {
  Table table{{}, {{{}}, {Msg::gate_before}, {Msg::trend_col_now_is}}};
  for (const SettingChange& change : plan.changes)
    table.rows.push_back({change.what, change.before, change.now});
  return table;
}

Table runs_to_compare(const GatePlan& plan) {
  Table table{{}, {{Msg::fact_scenario}, {Msg::gate_before, true}, {Msg::trend_col_now_is, true}}};
  for (const GateScenario& scenario : plan.scenarios)
    table.rows.push_back(
        {scenario.name, CountValue{scenario.before.size()}, CountValue{scenario.now.size()}});
  return table;
}

}  // namespace

Document page_of(const GateReport& gate, const View& view) {
  Document page = page_of(gate.check, view);  // what is in the way
  page.title = {Msg::gate_title, {gate.cluster}};
  page.finding = gate_finding(gate);
  if (gate.trial) qualify_go_ahead(page.finding, *gate.trial);
  if (gate.check.verdict() == LintOutcome::State::passed) page.sections.clear();
  if (gate.trial && !gate.trial->steps.empty()) page.sections.push_back(trial_section(*gate.trial));
  // No node reported its versions, so there are no runs to show.
  if (gate.plan.scenarios.empty()) return page;
  page.sections.push_back({Msg::gate_upgraded, {upgraded(gate.plan)}});
  if (!gate.plan.upgraded()) page.sections.back().parts = {Paragraph{Msg::gate_nothing_upgraded}};
  page.sections.push_back({Msg::gate_runs, {runs_to_compare(gate.plan)}});
  if (!gate.comparison) return page;
  Document comparison = page_of(*gate.comparison, view);
  for (Section& section : comparison.sections) page.sections.push_back(std::move(section));
  page.footer = comparison.footer;
  return page;
}

}  // namespace ernstfall
