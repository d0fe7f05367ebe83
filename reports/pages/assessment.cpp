// assessment: an assessment's page: the class, what it rests on, and what would be better.

#include "harness/analysis/assess/assessment.h"

#include <algorithm>
#include <cmath>

#include "reports/document.h"
#include "reports/pages/assessment_glance.h"
#include "reports/pages/run_words.h"
#include "reports/pages/year.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

Text runs_text(const Assessment& assessment) {
  if (assessment.counted == 0) return Msg::assess_no_runs;
  return {
      Msg::assess_runs,
      {CountValue{assessment.counted}, UtcValue{assessment.from_utc}, UtcValue{assessment.to_utc}}};
}

// "target: ..."
Text target_text(const Assessment& assessment) {
  Text target = Msg::assess_target_own;
  if (assessment.settings.target_ms)
    target = {Msg::assess_target, {DurationValue{*assessment.settings.target_ms}}};
  return labelled(Msg::assess_target_label, target);
}

// shortest to longest
Text cut_off_text(const NeedResult& result) {
  if (result.outcome == NeedOutcome::untested) return {};
  // Nothing if every request was answered; else the outage that unanswered slots could hide.
  if (result.outcome == NeedOutcome::served && result.worst.upper_ms) {
    if (*result.worst.upper_ms <= 0) return {};
    return {Msg::overview_up_to, {DurationValue{*result.worst.upper_ms}}};
  }
  const Text longest = result.worst;
  const Text shortest = result.best;
  if (longest == shortest) return longest;
  return {Msg::assess_range, {inner(shortest), inner(longest)}};
}

Text with_operator_text(const NeedResult& result) {
  return result.with_operator ? *result.with_operator : Text();
}

Text files_lost_text(const NeedResult& result) {
  if (result.runs.empty()) return {};
  if (result.acknowledged == 0) return Msg::assess_not_available;
  const Text count(Msg::assess_of, {CountValue{result.lost}, CountValue{result.acknowledged}});
  if (result.unreadable == 0) return count;
  return with_note(count, {Msg::loss_unreadable, {CountValue{result.unreadable}}});
}

Text copies_text(const NeedResult& result) {
  if (result.runs.empty()) return {};
  return result.safe ? Msg::assess_safe : Msg::assess_broken;
}

// The loss rate that this many clean runs rule out; empty if writes were lost or never read back.
Text repeats_text(const Assessment& assessment) {
  // Even a loss in a run that does not count, or under another fault.
  const bool lost = assessment.has(AssessRule::service_loss, Verdict::fail) ||
                    assessment.has(AssessRule::block_loss, Verdict::fail);
  if (assessment.loss_known == 0 || lost) return {};
  // 95 % bound after n runs without a loss: 1 - 0.05^(1/n) (Clopper-Pearson).
  const double n = static_cast<double>(assessment.loss_known);
  return {Msg::assess_repeats,
          {CountValue{assessment.loss_known}, NumberValue{100 * (1 - std::pow(0.05, 1 / n)), 0}}};
}

// "None" needs a run of every fault, and the look of `check` at what the faults do not touch.
Text no_single_points(const Assessment& assessment) {
  const auto untested = static_cast<std::size_t>(
      std::ranges::count_if(assessment.needs, [](const NeedResult& result) {
        return !result.need.is_pair() && result.outcome == NeedOutcome::untested;
      }));
  if (untested > 0) return {Msg::assess_no_single_points_yet, {CountValue{untested}}};
  return assessment.settings.survey ? Msg::assess_no_single_points
                                    : Msg::assess_single_points_unsought;
}

Text other_runs_text(const Assessment& assessment) {
  if (assessment.other_runs.empty()) return {};
  std::vector<Text> names;
  for (const Row& run : assessment.other_runs) names.emplace_back(run->scenario);
  return {Msg::assess_other_runs_about, {std::move(names)}};
}

// Under a pair of faults only the data has to survive, not the service.
Cell outcome_cell(const NeedResult& result) {
  Cell cell(words_for(result.outcome), Tone::unclear);
  if (result.outcome == NeedOutcome::served || result.outcome == NeedOutcome::by_itself)
    cell.tone = Tone::good;
  else if (result.outcome != NeedOutcome::untested && result.outcome != NeedOutcome::unclear)
    cell.tone = result.need.is_pair() ? Tone::between : Tone::bad;
  if (result.need.is_pair()) cell.notes.emplace_back(Msg::need_pair_note);
  return cell;
}

// Merges statements that report the same gap for several faults.
std::vector<RunFinding> grouped(const std::vector<RunFinding>& statements) {
  std::vector<RunFinding> shown;
  for (const RunFinding& statement : statements) {
    const Msg id = statement.text.id;
    const bool of_run = id == Msg::evidence_unreadable;
    const bool joins = of_run || id == Msg::evidence_no_run ||
                       id == Msg::evidence_no_unattended_run || id == Msg::evidence_left_out ||
                       id == Msg::evidence_no_canary;
    const auto same = std::ranges::find_if(shown, [&](const RunFinding& other) {
      return joins && other.text.id == id && (!of_run || other.run == statement.run);
    });
    if (same == shown.end()) {
      shown.push_back(statement);
      if (joins && !of_run) shown.back().run = nullptr;
      continue;
    }
    auto& titles = std::get<std::vector<Text>>(same->text.values.front());
    const Text& title = std::get<std::vector<Text>>(statement.text.values.front()).front();
    const bool known = std::ranges::any_of(titles, [&](const Text& other) {
      return say(Language::english, other) == say(Language::english, title);
    });
    if (!known) titles.push_back(title);
  }
  return shown;
}

class AssessmentPage {
 public:
  AssessmentPage(const Assessment& assessment, const View& view) : a_(assessment), view_(view) {}

  Document page() const {
    Document page;
    page.title = {Msg::assess_title, {a_.cluster}};
    const auto& survey = a_.settings.survey;
    page.about = {{{},
                   clauses(survey ? Text(Msg::glance_checked, {UtcValue{survey->utc}}) : Text(),
                           a_.has_faults() ? runs_text(a_) : Msg::glance_no_faults)}};
    page.finding = class_finding(a_);
    if (!a_.risks.empty())
      page.finding.meaning = sentences(page.finding.meaning, a_.risks.front().what);
    page.finding.tone = tone_beside(a_.risks, page.finding.tone);
    page.sections = {glance_section(a_, view_)};
    if (view_.one_screen) return page;
    page.sections.push_back(sources_section(a_, view_));
    if (a_.has_faults())
      page.sections.insert(
          page.sections.end(),
          {single_points(),
           matrix(),
           everyday(),
           {Msg::year_title, {Paragraph{year_text(a_.year)}, year_table(a_.year, view_)}},
           rules()});
    std::vector<Text> shown;
    for (const NextClass& next : a_.next) page.sections.push_back(gaps(next, shown));
    if (!a_.has_faults()) page.sections.push_back(untested_section(a_));
    page.sections.push_back(left_out());
    page.sections.push_back(differences());
    page.sections.push_back({{},
                             {Paragraph{other_runs_text(a_), Weight::small},
                              Paragraph{repeats_text(a_), Weight::small}}});
    page.footer = sentences(Msg::assess_runs_words, Msg::assess_loads_nothing);
    return page;
  }

 private:
  // With no run at all, the reasons above have said so.
  Section everyday() const {
    const auto has_runs = [](const EverydayResult& result) { return !result.runs.empty(); };
    if (std::ranges::none_of(a_.everyday, has_runs)) return {};
    return {Msg::day_title, {everyday_table(a_.everyday, view_)}};
  }

  Link link_to(const Row& run) const {
    return run_link(run->folder, run->has_page, run->scenario, view_);
  }

  Section single_points() const {
    Items items;
    for (const SinglePoint& point : a_.single_points) {
      items.items.emplace_back(point.why);
      if (point.run) items.items.back().links.push_back(link_to(point.run));
    }
    if (items.items.empty()) return {Msg::assess_single_points, {Paragraph{no_single_points(a_)}}};
    return {Msg::assess_single_points, {std::move(items)}};
  }

  Section matrix() const {
    Table table;
    for (const Msg title :
         {Msg::assess_fault, Msg::assess_outcome, Msg::assess_cut_off, Msg::assess_with_operator,
          Msg::assess_lost, Msg::assess_invariants, Msg::assess_reports})
      table.columns.push_back({title});
    table.columns.back().role = Column::page_only;
    table.caption = Msg::assess_matrix_caption;
    table.is_main = true;
    for (const NeedResult& result : a_.needs) {
      Cell runs{Text()};
      for (const Row& run : result.runs) runs.links.push_back(link_to(run));
      table.rows.push_back({result.need.title(), outcome_cell(result), cut_off_text(result),
                            with_operator_text(result), files_lost_text(result),
                            view_.brief() && result.safe ? Text() : copies_text(result),
                            std::move(runs)});
    }
    return {Msg::assess_faults, {std::move(table), Paragraph{target_text(a_), Weight::small}}};
  }

  // Lists what is not met or untested, and only counts the rest.
  std::vector<Cell> gist(const RuleResult& result) const {
    const auto is_met = [](const RunFinding& one) { return one.verdict == Verdict::pass; };
    // If one of several ways is enough, the reader needs to see which one it was.
    const bool by_one_way =
        result.state == Verdict::pass && !std::ranges::all_of(result.statements, is_met);
    std::vector<Cell> lines;
    std::size_t met = 0;
    for (const RunFinding& statement : grouped(result.statements)) {
      if (is_met(statement) && !by_one_way) {
        ++met;
        continue;
      }
      Cell& line = lines.emplace_back(statement.text);
      line.mark = is_met(statement)                       ? "✓"
                  : statement.verdict == Verdict::unknown ? "?"
                  : by_one_way                            ? "–"
                                                          : "✕";
      if (statement.run) line.links = {link_to(statement.run)};
    }
    if (met > 0) lines.emplace_back(sentences("✓", {Msg::assess_and_met, {CountValue{met}}}));
    return lines;
  }

  Section rules() const {
    Conclusions all;
    for (const RuleResult& result : a_.rules) {
      const RuleEntry& entry = rule_entry(result.rule);
      Table evidence{{}, {{Msg::assess_state}, {Msg::assess_evidence}, {Msg::assess_run}}};
      for (const RunFinding& statement : grouped(result.statements)) {
        Cell run{Text()};
        if (statement.run) run.links.push_back(link_to(statement.run));
        evidence.rows.push_back(
            {{named(kRuleVerdicts, statement.verdict).words, tone_of(statement.verdict)},
             statement.text,
             std::move(run)});
      }
      const Text needed(Msg::assess_needed_for, {std::string(name_of(entry.needed))});
      all.conclusions.push_back({tone_of(result.state), named(kRuleVerdicts, result.state).words,
                                 entry.id, with_note(entry.title, needed), std::move(evidence),
                                 gist(result)});
    }
    return {Msg::assess_rules, {std::move(all)}};
  }

  bool is_predicted(const Gap& gap) const {
    const auto& statements = a_.rules[static_cast<std::size_t>(gap.rule)].statements;
    return !gap.evidence.empty() && std::ranges::all_of(gap.evidence, [&](std::size_t index) {
      const RunFinding& one = statements[index];
      return one.text.id == Msg::evidence_predicted || one.text.has(Msg::cut_would_lose) ||
             (one.run == a_.rehearsal && tells_harm_of_cuts(one.text));
    });
  }

  // A page without faults is meant to be short, so it leaves out the options that it has `shown`.
  Section gaps(const NextClass& next, std::vector<Text>& shown) const {
    Conclusions all;
    for (const Gap& gap : next.gaps) {
      if (gap.state != Verdict::fail && !a_.has_faults()) continue;
      Conclusion one{
          tone_of(gap.state), named(kRuleVerdicts, gap.state).words, rule_entry(gap.rule).id,
          is_predicted(gap) ? with_note(gap.missing, Msg::basis_predicted) : gap.missing};
      for (const GapOption& option : gap.options) {
        if (!a_.has_faults() && contains(shown, option.what)) continue;
        shown.push_back(option.what);
        one.lines.push_back(
            with_notes(option.what, {labelled(Msg::assess_trade_off, option.trade_off)}));
        one.lines.back().mark = std::to_string(one.lines.size()) + ".";
      }
      all.conclusions.push_back(std::move(one));
    }
    return {{Msg::assess_next, {std::string(name_of(next.value))}}, {std::move(all)}};
  }

  Section left_out() const {
    Items runs;
    for (const RunFinding& out : a_.left_out)
      runs.items.emplace_back(labelled(out.run->run_id, out.text));
    return {Msg::assess_left_out, {std::move(runs)}};
  }

  Section differences() const {
    Table table{{}, {{Msg::assess_setting}, {Msg::assess_values}}};
    table.caption = Msg::assess_differences_about;
    for (const EnvironmentDifference& difference : a_.differences)
      table.rows.push_back({difference.key, difference.base});
    return {Msg::assess_differences, {std::move(table)}};
  }

  const Assessment& a_;
  const View& view_;
};

}  // namespace

Document page_of(const Assessment& assessment, const View& view) {
  return AssessmentPage(assessment, view).page();
}

}  // namespace ernstfall
