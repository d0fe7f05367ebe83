// overview: the page for many runs: the matrix first, then a chapter for each scenario.
#include <filesystem>
#include <map>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "reports/document.h"
#include "reports/pages/overview_chart.h"
#include "reports/pages/overview_words.h"
#include "reports/pages/run_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// Each entry's section in the page: "s-kill-prod", then "s-kill-prod--2" if there are several.
std::vector<std::string> overview_anchors(const Overview& overview) {
  std::map<std::string, std::size_t> used;
  std::vector<std::string> anchors;
  for (const OverviewScenario& row : overview.scenarios) {
    std::string anchor;
    for (const char c : row.scenario) {
      const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
      anchor += plain ? c : '-';
    }
    const std::size_t number = ++used["s-" + anchor];
    anchors.push_back("s-" + anchor + (number > 1 ? "--" + std::to_string(number) : ""));
  }
  return anchors;
}

class OverviewPage {
 public:
  OverviewPage(const Overview& overview, const View& view)
      : o_(overview), view_(view), anchors_(overview_anchors(overview)) {}

  Document page() const {
    Document page;
    page.title = {Msg::overview_title, {CountValue{o_.runs}}};
    if (const Text span = span_text(o_); !span.empty()) page.about = {{{}, span}};
    page.finding = {tone_of(o_.outcome), words_for(o_.outcome), headline_text(o_)};
    page.sections = {alarms(), matrix()};
    for (std::size_t i = 0; i < o_.scenarios.size(); ++i) page.sections.push_back(chapter(i));
    page.sections.push_back(left_out());
    page.sections.push_back(clusters());
    page.sections.push_back(suites());
    page.footer = sentences(Msg::overview_said, Msg::page_footer_plain);
    page.wide = true;
    return page;
  }

 private:
  Link link_to(const RunRow& run, Text label) const {
    return run_link(run.folder, run.has_page, std::move(label), view_);
  }

  Section alarms() const {
    const std::vector<Text> mixed = mixed_runs(o_);
    return {{},
            {Paragraph{dirty_alarm(o_), Weight::alarm},
             Items{Msg::overview_mixed, {mixed.begin(), mixed.end()}}}};
  }

  Section matrix() const {
    Table table;
    for (const Msg title :
         {Msg::fact_scenario, Msg::col_outcome, Msg::col_fault, Msg::overview_col_runs,
          Msg::run_cut_off, Msg::run_latency, Msg::run_lost, Msg::run_redundancy,
          Msg::overview_col_largest, Msg::overview_col_class, Msg::overview_col_newest})
      table.columns.push_back({title});
    table.columns[1].role = Column::verdict;
    table.caption = Msg::overview_matrix_caption;
    table.is_main = true;
    for (std::size_t i = 0; i < o_.scenarios.size(); ++i) {
      const OverviewScenario& row = o_.scenarios[i];
      Cell name(Link{"#" + anchors_[i], row.scenario});
      if (const Text version = version_text(row); !version.empty()) name.notes.push_back(version);
      if (o_.clusters.size() > 1) name.notes.push_back(cluster_name_text(row.cluster));
      for (const Text& note : row_notes(row)) name.notes.push_back(note);
      const RunRow& newest = row.newest();
      table.rows.push_back(
          {std::move(name), outcome_cell(row), faults_cell(row), counted_text(row),
           outage_cell(row), latency_cell(row), lost_cell(row), redundancy_cell(row),
           // The governing setting is in the chapter; here it would take five lines.
           view_.brief() ? largest_cell(row) : largest_cell(row).text, class_cell(row),
           link_to(newest, started_text(newest))});
    }
    return {Msg::overview_matrix, {std::move(table)}, {}, "matrix"};
  }

  Section chapter(std::size_t i) const {
    const OverviewScenario& row = o_.scenarios[i];
    if (view_.brief()) return {row_name(o_, row), {checks(row)}};
    Section section{row_name(o_, row), {}, {tone_of(row.outcome), words_for(row.outcome), {}}};
    const std::vector<Text> notes = row_notes(row);
    if (!notes.empty()) section.finding.meaning = {Msg::name_only, {notes}};
    section.anchor = anchors_[i];
    section.parts = {Facts{{{Msg::overview_cause, row.newest().cause},
                            {Msg::overview_effect, row.newest().effect},
                            {Msg::col_fault, one_line(faults_cell(row))},
                            {Msg::overview_col_largest, one_line(largest_cell(row))}}},
                     changes(row)};
    if (row.runs.size() > 1)
      section.parts.emplace_back(outage_chart(
          pluck(row.runs, [](const Row& run) -> RunSummary { return *run; }), view_.language));
    section.parts.emplace_back(runs(row));
    section.parts.emplace_back(phases(row));
    section.parts.emplace_back(checks(row));
    const bool readable = row.counts.unreadable < row.runs.size();
    if (row.checks.empty())
      section.parts.emplace_back(
          Paragraph{readable ? Msg::overview_checks_none : Msg::overview_nothing_known});
    section.parts.emplace_back(settings(row.differences, Msg::overview_around));
    section.parts.emplace_back(more(row.differences_more));
    section.parts.emplace_back(Paragraph{{}, Weight::small, Link{"#matrix", Msg::overview_back}});
    return section;
  }

  static Table changes(const OverviewScenario& row) {
    Table table{Msg::overview_version_changes,
                {{Msg::overview_setting}, {Msg::col_before}, {Msg::overview_now}}};
    table.caption = Msg::overview_version_changes_caption;
    for (const EnvironmentDifference& difference : row.version_differences)
      table.rows.push_back({difference.key, difference.base, difference.candidate});
    return table;
  }

  Table runs(const OverviewScenario& row) const {
    Table table{Msg::overview_runs, {}};
    for (const Msg title : {Msg::fact_run, Msg::overview_col_started, Msg::col_outcome,
                            Msg::run_cut_off, Msg::run_latency, Msg::run_lost, Msg::run_redundancy,
                            Msg::overview_col_class, Msg::overview_col_why_not})
      table.columns.push_back({title});
    for (auto newest = row.runs.rbegin(); newest != row.runs.rend(); ++newest) {
      const RunRow& run = **newest;
      table.rows.push_back({link_to(run, run.run_id), started_text(run), verdict_cell(run),
                            outage_cell(run), latency_text(run), lost_text(run),
                            run.problem.empty()
                                ? redundancy_text(run.redundancy_ms, run.is_whole_at_end())
                                : Text(Msg::unknown),
                            class_name_text(run), run.why_not});
    }
    return table;
  }

  static Table phases(const OverviewScenario& row) {
    Table table{Msg::heading_time,
                {{Msg::overview_col_phase},
                 {Msg::overview_col_n, true},
                 {Msg::overview_col_min, true},
                 {Msg::overview_col_median, true},
                 {Msg::overview_col_max, true}}};
    table.caption = Msg::overview_phases_caption;
    for (const SummedMeasure& phase : phases_of(row))
      table.rows.push_back({phase_name(phase), CountValue{phase.values.n},
                            phase_time_text(phase.values.min), phase_time_text(phase.values.median),
                            phase_time_text(phase.values.max)});
    return table;
  }

  Conclusions checks(const OverviewScenario& row) const {
    Conclusions all{view_.brief() ? Text() : Msg::overview_checks};
    for (const OverviewCheck& check : row.checks) {
      Table evidence{{}, {{}, {}}};
      for (const RunFinding& finding : check.findings) {
        const RunRow& run = *finding.run;
        Cell said(finding.text);
        for (const Evidence& item : finding.evidence)
          said.notes.push_back(
              {Msg::overview_evidence_at,
               {NumberValue{to_seconds(item.at), 1}, inner(item.source), inner(item.text)}});
        evidence.rows.push_back({link_to(run, run.run_id), std::move(said)});
      }
      const std::size_t unsaid = check.failed + check.unknown - check.findings.size();
      if (unsaid > 0)
        evidence.rows.push_back({Text(), Text(Msg::overview_findings_more, {CountValue{unsaid}})});
      const bool failed = check.failed > 0;
      all.conclusions.push_back({failed ? Tone::bad : Tone::unclear,
                                 words_for(failed ? Verdict::fail : Verdict::unknown),
                                 check.name,
                                 counts_text(check),
                                 std::move(evidence),
                                 {check.findings.front().text}});
    }
    return all;
  }

  static Table settings(const std::vector<EnvironmentDifference>& differences, const Text& title) {
    Table table{title, {{Msg::overview_setting}, {Msg::overview_values}}};
    table.caption = Msg::overview_around_caption;
    for (const EnvironmentDifference& difference : differences)
      table.rows.push_back({difference.key, difference.base});
    return table;
  }

  static Paragraph more(std::size_t n) {
    return {n == 0 ? Text() : Text(Msg::overview_and_more, {CountValue{n}}), Weight::small};
  }

  Section left_out() const {
    if (o_.left_out.empty())
      return {Msg::overview_left_out, {Paragraph{Msg::overview_left_out_none}}};
    Items runs;
    for (const RunFinding& out : o_.left_out)
      runs.items.push_back(with_notes(labelled(out.run->run_id, out.text), {out.run->scenario}));
    return {Msg::overview_left_out, {std::move(runs)}};
  }

  Section clusters() const {
    Table table{{}, {{Msg::fact_cluster}, {Msg::overview_col_runs}, {Msg::overview_versions}}};
    table.caption = Msg::overview_clusters_caption;
    std::vector<Part> mixed;
    for (const OverviewCluster& cluster : o_.clusters) {
      const Text name = cluster_name_text(cluster.cluster);
      const Text versions =
          cluster.versions.empty() ? Msg::unknown : Text(Msg::name_only, {version_texts(cluster)});
      table.rows.push_back(
          {name, Text(Msg::x_of_y, {CountValue{cluster.counted}, CountValue{cluster.runs.size()}}),
           versions});
      mixed.emplace_back(settings(cluster.differences, name));
      mixed.emplace_back(more(cluster.differences_more));
    }
    Section section{Msg::overview_clusters, {std::move(table)}};
    if (!view_.brief()) section.parts.insert(section.parts.end(), mixed.begin(), mixed.end());
    return section;
  }

  Section suites() const {
    Items items{Msg::overview_suites, {}};
    for (const OverviewSuite& suite : o_.suites)
      items.items.emplace_back(
          Link{relative_link(suite.page.empty() ? suite.folder : suite.page, view_.folder),
               fs::path(suite.folder).filename().string()});
    return {{}, {std::move(items)}};
  }

  const Overview& o_;
  const View& view_;
  std::vector<std::string> anchors_;
};

}  // namespace

Document page_of(const Overview& overview, const View& view) {
  return OverviewPage(overview, view).page();
}

}  // namespace ernstfall
