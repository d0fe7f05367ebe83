// assessment_glance: the class, the cluster as a picture, each node's loss, and the first changes.
#include "reports/pages/assessment_glance.h"

#include "harness/analysis/assess/everyday.h"
#include "harness/analysis/check/lint.h"
#include "harness/foundation/core/lists.h"
#include "reports/pages/run_words.h"
#include "reports/pages/user_path.h"

namespace ernstfall {
namespace glance {
namespace {

Tone tone_of_class(ClusterClass value) {
  if (value == ClusterClass::unknown) return Tone::unclear;
  if (value == ClusterClass::unsafe) return Tone::bad;
  return value == ClusterClass::backup_like ? Tone::between : Tone::good;
}

// Without a rule that a run has missed, it is `check` that expects a person to be needed.
Text why_not_ha(const Assessment& assessment) {
  const RuleResult* const missed = find_by(assessment.rules, &RuleResult::state, Verdict::fail);
  if (missed == nullptr || missed->rule == AssessRule::unattended) return Msg::status_needs_person;
  if (missed->rule == AssessRule::target) return Msg::status_too_slow;
  return {Msg::status_misses_rule, {inner(rule_entry(missed->rule).title)}};
}

Text class_sentence(const Assessment& assessment) {
  const bool is_certain = assessment.cluster_class != ClusterClass::unknown;
  if (assessment.is_in_docker && !is_certain) return Msg::limit_docker;
  switch (assessment.at_most) {
    case ClusterClass::unsafe:
      return Msg::status_is_unsafe;
    case ClusterClass::backup_like:
      return Msg::status_is_backup_like;
    case ClusterClass::data_ha:
      return sentences(why_not_ha(assessment), is_certain ? Msg::status_keeps_uploads : Text());
    case ClusterClass::ha:
    case ClusterClass::unknown:
      break;
  }
  return is_certain ? Msg::status_is_ha : Msg::status_no_class;
}

// A link or a process can be one too, but has no column in the picture.
Argv single_nodes(const Assessment& assessment) {
  constexpr std::array kOfParts{NeedKind::link, NeedKind::disk, NeedKind::process_dies,
                                NeedKind::process_hangs};
  Argv nodes;
  for (const SinglePoint& point : assessment.single_points)
    if (const FaultNeed& need = assessment.needs[point.need].need; !contains(kOfParts, need.kind))
      add_once(nodes, need.node);
  return nodes;
}

template <typename Cost>
Cell cost_cell(const Cost& cost) {
  Cell cell = with_notes(cost.words, {cost.note});
  cell.mark = words_for(cost.basis);
  if (!cost.words.empty()) cell.mark += ":";
  return cell;
}

Table nodes_table(const Assessment& assessment, const Argv& single) {
  Table table{{}, {{Msg::glance_node}, {Msg::glance_cut_off}, {Msg::glance_data}}};
  table.is_main = true;
  for (const NodeCost& cost : assessment.nodes)
    table.rows.push_back(
        {with_notes(cost.node, {contains(single, cost.node) ? Msg::glance_single_point : Text()}),
         cost_cell(cost.time), cost_cell(cost.data)});
  return table;
}

Items changes_list(const Assessment& assessment) {
  Items list{Msg::glance_changes, {}, true};
  for (const BestChange& change : assessment.changes)
    list.items.push_back(with_notes(
        change.what, {change.gain.empty() ? Text() : labelled(Msg::glance_gain, change.gain)}));
  return list;
}

Cell check_line(const LintReport& check) {
  using State = LintOutcome::State;
  Cell line(
      Text(Msg::glance_findings, {CountValue{check.count(State::found, LintSeverity::error)},
                                  CountValue{check.count(State::found, LintSeverity::warning)},
                                  CountValue{check.count(State::unknown)}}));
  // Some warnings can cost the data in a way that no copy shows, so each is named.
  for (const LintSeverity severity : {LintSeverity::error, LintSeverity::warning})
    for (const LintOutcome& one : check.outcomes)
      if (one.state == State::found && one.severity == severity)
        line.notes.push_back(labelled(one.rule->id, one.rule->title));
  return line;
}

}  // namespace
}  // namespace glance

Finding class_finding(const Assessment& assessment) {
  const ClusterClass value = assessment.cluster_class;
  const Text meaning = glance::class_sentence(assessment);
  if (value != ClusterClass::unknown)
    return {glance::tone_of_class(value), class_word(value), meaning};
  // The headline names a good class only once runs have shown it.
  if (assessment.is_in_docker || assessment.at_most == ClusterClass::ha)
    return {Tone::unclear, class_word(value), meaning};
  if (assessment.at_most == ClusterClass::data_ha)
    return {Tone::unclear, Msg::glance_not_ha, meaning};
  return {Tone::between, {Msg::glance_at_best, {class_word(assessment.at_most)}}, meaning};
}

Part nodes_picture(const Assessment& assessment, const Argv& single_points, const View& view) {
  if (assessment.path.hops.empty()) return Paragraph();
  return path_picture(assessment.path, pluck(assessment.nodes, &NodeCost::node), single_points,
                      view.language);
}

Section glance_section(const Assessment& assessment, const View& view) {
  const Argv single = glance::single_nodes(assessment);
  // The names of rules mean nothing without the table of rules.
  const auto is_shown = [&view](const Text& reason) {
    return !view.one_screen ||
           !contains(std::array{Msg::why_untested, Msg::why_not_better, Msg::why_not_tested},
                     reason.id);
  };
  Section section{{}, {Paragraph{sentences(where(assessment.why, is_shown)), Weight::lead}}};
  section.parts.push_back(nodes_picture(assessment, single, view));
  Table nodes = glance::nodes_table(assessment, single);
  if (view.brief()) nodes.title = Msg::loss_title;
  section.parts.emplace_back(std::move(nodes));
  section.parts.emplace_back(glance::changes_list(assessment));
  return section;
}

Section sources_section(const Assessment& assessment, const View& view) {
  Items list;
  const auto& survey = assessment.settings.survey;
  if (survey) list.items.push_back(glance::check_line(*survey->check));
  if (survey && !survey->why_no_rehearsal.empty())
    list.items.emplace_back(labelled(Msg::cost_no_rehearsal, survey->why_no_rehearsal));
  if (const Row& run = assessment.rehearsal)
    for (const RehearsedStandby& standby : run->standbys) {
      Cell& line = list.items.emplace_back(labelled(Msg::glance_rehearsal, standby.summary));
      line.links = {run_link(run->folder, run->has_page, run->scenario, view)};
      if (standby.predicted_ms)
        line.notes = {labelled(Msg::reh_predicted, with_note(DurationValue{*standby.predicted_ms},
                                                             standby.predicted_by))};
    }
  return {Msg::glance_sources, {std::move(list)}};
}

Section untested_section(const Assessment& assessment) {
  std::vector<Text> titles;
  for (const NeedResult& result : assessment.needs) titles.push_back(result.need.title());
  for (const EverydayResult& result : assessment.everyday)
    titles.emplace_back(everyday_entry(result.kind).title);
  return {Msg::glance_untested,
          {Paragraph{{Msg::why_not_tested, {std::move(titles)}}},
           Paragraph{Msg::glance_how_to_measure}}};
}

}  // namespace ernstfall
