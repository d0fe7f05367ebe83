// status: the page that says how a cluster stands. Its first screen has the class, the worst risks
// and each fault's cost.
#include <cmath>

#include "harness/foundation/core/lists.h"
#include "reports/pages/assessment_glance.h"
#include "reports/pages/limits.h"
#include "reports/pages/night_words.h"
#include "reports/pages/run_words.h"
#include "reports/pages/status_sections.h"

namespace ernstfall {
namespace status_page {
namespace {

constexpr std::size_t kLeadingRisks = 3;
constexpr std::size_t kMostLeftOut = 40;

Finding finding_of(const ClusterStatus& status) {
  Finding finding{Tone::unclear, class_word(ClusterClass::unknown), Msg::status_no_class};
  if (status.assessment) finding = class_finding(*status.assessment);
  finding.tone = tone_beside(status.risks, finding.tone);
  return finding;
}

Text age_text(const std::string& seen_utc, const std::string& now_utc) {
  const auto day_of = [](const std::string& utc) {
    return std::floor(parse_utc(utc).value_or(0) / 86'400);
  };
  const auto days = static_cast<std::uint64_t>(std::max(0.0, day_of(now_utc) - day_of(seen_utc)));
  return days == 0 ? Text(Msg::status_seen_today) : Text(Msg::status_seen_ago, {CountValue{days}});
}

Link link_to_limits(const ClusterStatus& status, const View& view) {
  const auto page = status.runs_folder / (limits_file_stem(status.trend.cluster) + ".html");
  return {relative_link(page, view.folder), Msg::status_all_limits};
}

Cell risk_cell(const Risk& risk, const ClusterStatus& status, const View& view) {
  Cell cell = with_notes(
      risk.what,
      {sentences(
          {risk.is_outdated ? Msg::risk_outdated : Text(), risk.to_do,
           risk.seen_utc.empty() ? Text() : age_text(risk.seen_utc, status.trend.now_utc)})});
  if (view.brief()) return cell;
  if (!risk.folder.empty()) cell.links = {link_to_run(risk.folder, Msg::status_report, view)};
  if (risk.source == Risk::Source::limits) cell.links = {link_to_limits(status, view)};
  return cell;
}

Paragraph tightest_limit(const LastSeen& seen) {
  if (seen.limits.empty() || !seen.limits.front().used_share()) return {Msg::status_no_limits};
  const Limit& first = seen.limits.front();
  return {{Msg::status_runs_out_first, {inner(first.name()), first.node, inner(used_text(first))}}};
}

Section worst_risks(const ClusterStatus& status, const View& view) {
  Items list{{}, {}, true};
  for (const Risk& risk : status.risks)
    if (list.items.size() < kLeadingRisks) list.items.push_back(risk_cell(risk, status, view));
  const Msg none = status.accepted_risks.empty() ? Msg::status_no_risks : Msg::status_only_accepted;
  return {Msg::status_worst_risks,
          {std::move(list), Paragraph{status.risks.empty() ? none : Text()},
           tightest_limit(status.seen)}};
}

Section further_risks(const ClusterStatus& status, const View& view) {
  Items list;
  for (std::size_t i = kLeadingRisks; i < status.risks.size(); ++i)
    list.items.push_back(risk_cell(status.risks[i], status, view));
  const Argv names = pluck(where(status.risks, &Risk::can_be_accepted), &Risk::subject);
  return {Msg::status_more_risks,
          {std::move(list),
           Paragraph{status.seen.checked_utc.empty() ? Msg::status_never_checked : Text()},
           Paragraph{names.empty() ? Text() : Text(Msg::status_how_to_accept, {join(names, ", ")}),
                     Weight::small}}};
}

Section accepted_risks(const ClusterStatus& status, const View& view) {
  Items list;
  for (const Risk& risk : status.accepted_risks)
    list.items.push_back(risk_cell(risk, status, view));
  return {Msg::status_accepted_risks, {std::move(list)}};
}

Section cluster_picture(const ClusterStatus& status, const View& view) {
  if (!status.assessment) return {};
  Argv single;
  for (const NodeCost& cost : status.assessment->nodes)
    if (const std::string subject = node_subject(cost.node);
        cost.time.is_single_point() || contains(status.risks, &Risk::subject, subject) ||
        contains(status.accepted_risks, &Risk::subject, subject))
      single.push_back(cost.node);
  return {{}, {nodes_picture(*status.assessment, single, view)}};
}

Table searches_table(const TrendReport& trend, const View& view) {
  Table table{{},
              {{Msg::fact_scenario},
               {Msg::trend_col_varied},
               {Msg::trend_col_held},
               {Msg::trend_col_failed},
               {Msg::overview_col_started}}};
  table.caption = Msg::trend_thresholds_caption;
  table.is_main = true;
  for (const PastThreshold& one : trend.thresholds) {
    const auto page = std::filesystem::path(one.folder) / "threshold.html";
    const Cell name = one.folder.empty() || view.brief()
                          ? Cell(one.scenario)
                          : Cell(Link{relative_link(page, view.folder), one.scenario});
    table.rows.push_back({with_notes(name, {one.is_finished() ? Text() : Msg::search_not_finished}),
                          one.vary, one.held, one.failed, UtcValue{one.started_utc}});
  }
  return table;
}

Section thresholds(const ClusterStatus& status, const View& view) {
  Section section{Msg::trend_thresholds, {headroom_table(status.seen.limits)}};
  if (!status.seen.limits_utc.empty())
    section.parts.emplace_back(Paragraph{age_text(status.seen.limits_utc, status.trend.now_utc),
                                         Weight::small, link_to_limits(status, view)});
  section.parts.emplace_back(searches_table(status.trend, view));
  return section;
}

Section last_night_and_gate(const ClusterStatus& status, const View& view) {
  Items list;
  const auto add = [&](const Text& word, const Text& name, const std::filesystem::path& page) {
    Cell& item = list.items.emplace_back(labelled(name, word));
    if (!view.brief() && !file_stamp(page).empty())
      item.links = {{relative_link(page, view.folder), Msg::status_report}};
  };
  if (const auto& nights = status.trend.nights; !nights.empty())
    add(night_finding(nights.front()).word,
        {Msg::status_last_night, {UtcValue{nights.front().started_utc}}},
        nights.front().folder / "night.html");
  if (const auto& gate = status.gate)
    add(named(kGateVerdicts, gate->outcome).words,
        {Msg::status_last_gate, {UtcValue{gate->ended_utc}}},
        std::filesystem::path(gate->folder) / "gate.html");
  return {Msg::status_last, {std::move(list)}};
}

Section left_out_section(const Overview& overview) {
  Items runs;
  for (const RunFinding& out : overview.left_out)
    if (runs.items.size() < kMostLeftOut)
      runs.items.push_back(with_notes(labelled(out.run->run_id, out.text), {out.run->scenario}));
  if (const CountValue more{overview.left_out.size() - runs.items.size()}; more.count > 0)
    runs.items.emplace_back(Text(Msg::overview_and_more, {more}));
  return {Msg::overview_left_out, {std::move(runs)}};
}

// The cluster with the worst risk comes first.
Document page_of_several(const std::vector<ClusterStatus>& all, const View& view) {
  auto clusters = pluck(all, [](const ClusterStatus& one) { return &one; });
  std::ranges::stable_sort(clusters, std::greater(), [](const ClusterStatus* one) {
    return one->risks.empty() ? std::nullopt : std::optional(one->risks.front().weight);
  });
  Document page;
  page.title = {Msg::status_title_of_all, {CountValue{clusters.size()}}};
  page.footer = Msg::trend_footer;
  for (const ClusterStatus* status : clusters) {
    Document own = page_of(*status, view);
    page.sections.push_back({own.title, {}, own.finding, "cluster-" + status->trend.cluster});
    std::ranges::move(own.sections, std::back_inserter(page.sections));
  }
  return page;
}

}  // namespace
}  // namespace status_page

Link link_to_run(const std::filesystem::path& folder, Text label, const View& view) {
  return run_link(folder, !file_stamp(folder / "report.html").empty(), std::move(label), view);
}

Document first_screen_of(const ClusterStatus& status, const View& view) {
  Document page;
  page.title = {Msg::status_title, {status.trend.cluster}};
  page.about = {{{}, time_text(status.trend.now_utc)}};
  page.finding = status_page::finding_of(status);
  page.sections = {status_page::worst_risks(status, view), faults_section(status, view),
                   status_page::cluster_picture(status, view)};
  return page;
}

Document page_of(const ClusterStatus& status, const View& view) {
  using namespace status_page;
  Document page = first_screen_of(status, view);
  page.sections.insert(
      page.sections.end(),
      {further_risks(status, view), accepted_risks(status, view), thresholds(status, view)});
  std::ranges::move(trend_sections(status.trend, view), std::back_inserter(page.sections));
  page.sections.push_back(last_night_and_gate(status, view));
  page.footer = Msg::trend_footer;
  page.is_dense = true;
  return page;
}

Document page_of(const StatusOfAll& all, const View& view) {
  Document page = all.clusters.size() == 1 ? page_of(all.clusters.front(), view)
                                           : status_page::page_of_several(all.clusters, view);
  Items copies;
  for (const ClusterStatus& copy : all.staging_copies)
    copies.items.emplace_back(Link{own_page_of(copy.trend.cluster), copy.trend.cluster});
  page.sections.push_back({Msg::status_staging_copies, {std::move(copies)}});
  return page;
}

Document page_of(const RunsReport& report, const View& view) {
  Document page = page_of(static_cast<const StatusOfAll&>(report), view);
  page.sections.push_back(status_page::left_out_section(report.overview));
  return page;
}

}  // namespace ernstfall
