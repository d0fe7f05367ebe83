// lint: the findings of `check`, worst first.
#include "harness/analysis/check/lint.h"

#include <algorithm>
#include <map>

#include "harness/foundation/lang/messages.h"
#include "reports/pages/rollout.h"
#include "reports/pages/run_words.h"
#include "reports/pages/situation.h"
#include "reports/pages/user_path.h"

namespace ernstfall {
namespace {

using LintState = LintOutcome::State;

Finding lint_verdict(const LintReport& report) {
  const bool asked = report.for_upgrade;
  switch (report.verdict()) {
    case LintOutcome::State::found:
      return {Tone::bad, asked ? Msg::lint_unfit : Msg::lint_wrong,
              report.rollout.empty() ? Text() : Msg::roll_only_so};
    case LintOutcome::State::unknown:
      return {Tone::unclear, asked ? Msg::lint_fit_unknown : Msg::lint_wrong_unknown, {}};
    default:
      return {Tone::good, asked ? Msg::lint_fit : Msg::lint_nothing_wrong, {}};
  }
}

Text lint_sum(const LintReport& report) {
  const auto found = [&report](LintSeverity severity) {
    return plain_number(report.count(LintState::found, severity));
  };
  return {Msg::lint_sum,
          {found(LintSeverity::error), found(LintSeverity::warning), found(LintSeverity::notice),
           plain_number(report.count(LintState::passed)),
           plain_number(report.count(LintState::unknown)),
           plain_number(report.count(LintState::ignored)),
           plain_number(report.count(LintState::skipped))}};
}

// Each distinct text once, with the nodes that it applies to.
template <typename Member>
auto by_text(const std::vector<LintPlace>& places, Member member) {
  using Group = std::pair<Text, std::vector<std::string>>;
  std::vector<Group> groups;
  for (const LintPlace& place : places) {
    const Text text = place.*member;
    if (text.empty()) continue;
    auto group = std::ranges::find(groups, text, &Group::first);
    if (group == groups.end()) group = groups.insert(group, {text, {}});
    if (!place.node.empty() && std::ranges::count(group->second, place.node) == 0)
      group->second.push_back(place.node);
  }
  return groups;
}

std::vector<Cell> finding_lines(const LintOutcome& outcome, const View& view) {
  std::vector<Cell> lines;
  for (const auto& [what, nodes] : by_text(outcome.found, &LintPlace::what))
    lines.emplace_back(nodes.empty() ? what : labelled(join(nodes, ", "), what));
  lines.emplace_back(outcome.explanation());
  if (const auto& cost = outcome.measured) {
    const Text run(Msg::lint_measured_in, {cost->scenario, UtcValue{cost->started_utc}});
    lines.emplace_back(Text(Msg::lint_measured, {inner(cost->what)})).links = {
        run_link(cost->folder, true, run, view)};
  }
  for (const IgnoredFinding& by : outcome.no_longer_ignored)
    lines.emplace_back(Text(Msg::lint_no_longer, {by.until, by.reason}));
  for (const auto& [command, nodes] : by_text(outcome.found, &LintPlace::command)) {
    Cell& line = lines.emplace_back(command);
    line.is_command = true;
    if (!nodes.empty()) line.mark = Text(Msg::lint_on, {join(nodes, ", ")}) += ": ";
  }
  if (!view.brief())
    lines.emplace_back(Text(Msg::lint_source, {std::string(outcome.rule->source)}));
  return lines;
}

Conclusions found_rules(const LintReport& report, LintSeverity severity, Tone tone, Msg word,
                        const View& view) {
  Conclusions all;
  for (const LintOutcome& one : report.outcomes)
    if (one.state == LintState::found && one.severity == severity)
      all.conclusions.push_back(
          {tone, word, one.rule->id, one.rule->title, {}, finding_lines(one, view)});
  return all;
}

// By node and reason: one silent node makes most rules unknown, and should be reported once.
Conclusions unknown_rules(const LintReport& report, const View& view) {
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> reasons;
  for (const LintOutcome& outcome : report.outcomes)
    for (const LintPlace& place : outcome.unknown) {
      auto& rules = reasons[{place.node, say(view.language, place.what)}];
      if (rules.empty() || rules.back() != outcome.rule->id) rules.emplace_back(outcome.rule->id);
    }
  Conclusions all;
  for (const auto& [where, rules] : reasons) {
    Text which = join(rules, ", ");
    if (rules.size() > 2 && view.brief() && !view.all)
      which = {Msg::lint_more_rules, {rules.front(), plain_number(rules.size() - 1)}};
    const Text node = where.first.empty() ? Text(Msg::lint_everywhere) : where.first;
    all.conclusions.push_back({Tone::unclear, Msg::cmp_unknown, node, where.second, {}, {which}});
  }
  return all;
}

Conclusions ignored_rules(const LintReport& report) {
  Conclusions all;
  for (const LintOutcome& outcome : report.outcomes)
    for (const auto& [place, by] : outcome.ignored) {
      const Text until(Msg::lint_ignored_until, {by.until, by.reason});
      all.conclusions.push_back({Tone::none,
                                 Msg::lint_ignored,
                                 outcome.rule->id,
                                 until,
                                 {},
                                 {with_note(place.what, place.node)}});
    }
  return all;
}

Conclusions rules_in(const LintReport& report, LintState state, Tone tone, Msg word) {
  Conclusions all;
  for (const LintOutcome& one : report.outcomes)
    if (one.state == state) all.conclusions.push_back({tone, word, one.rule->id, one.rule->title});
  return all;
}

bool is_urgent(const Situation& situation) {
  if (situation.waits_for_run) return true;
  return situation.is_outage() && situation.advice.users != outage::Served::yes &&
         !situation.procedures.empty();
}

}  // namespace

Document page_of(const LintReport& report, const View& view) {
  Document page;
  page.title = {Msg::lint_title, {report.cluster}};
  page.about = {
      {{}, {Msg::lint_head, {plain_number(report.nodes.size()), duration_value(report.took)}}}};
  page.finding = lint_verdict(report);
  const auto add = [&page](const Text& title, const Part& part) {
    page.sections.push_back({title, {part}});
  };
  add_situation(report.situation, view, page);
  // The commands of single findings know nothing of the outage, and would push the answer away.
  if (is_urgent(report.situation) && view.brief() && !view.all) {
    Argv found;
    for (const LintOutcome& one : report.outcomes)
      if (one.state == LintState::found) found.emplace_back(one.rule->id);
    if (!found.empty()) add({}, Paragraph{{Msg::now_findings, {join(found, ", ")}}});
    return page;
  }
  // The forecast begins with a node that serves users.
  const Situation& now = report.situation;
  if (!now.is_outage() || (now.advice.users == outage::Served::yes && !now.primary.empty()))
    page.sections.push_back(path_section(report, view));
  add(Msg::lint_errors, found_rules(report, LintSeverity::error, Tone::bad, Msg::lint_error, view));
  add(Msg::lint_warnings,
      found_rules(report, LintSeverity::warning, Tone::between, Msg::lint_warning, view));
  add(Msg::lint_notices,
      found_rules(report, LintSeverity::notice, Tone::none, Msg::lint_notice, view));
  add(Msg::lint_unknowns, unknown_rules(report, view));
  add(Msg::lint_ignoreds, ignored_rules(report));
  if (!report.rollout.empty()) page.sections.push_back(rollout_section(report.rollout));
  if (view.all || !view.brief())
    add(Msg::lint_passeds, rules_in(report, LintState::passed, Tone::good, Msg::lint_passed));
  if (view.all) add({}, rules_in(report, LintState::skipped, Tone::none, Msg::lint_skipped));
  // A terminal shows the end of a long text, a browser its beginning.
  if (view.brief())
    add({}, Paragraph{lint_sum(report)});
  else
    page.finding.meaning = sentences(page.finding.meaning, lint_sum(report));
  return page;
}

}  // namespace ernstfall
