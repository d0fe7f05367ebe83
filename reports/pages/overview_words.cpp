// overview_words: the head of an overview, its rows and its runs in words.
#include "reports/pages/overview_words.h"

#include <cmath>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxFaultsShown = 3;
constexpr std::size_t kMaxMixedShown = 3;

Text number_text(Msg id, std::size_t n) {
  return {id, {CountValue{n}}};
}
Text of_text(Msg id, std::size_t n, std::size_t all) {
  return {id, {CountValue{n}, CountValue{all}}};
}
Text list_text(std::vector<Text> items) {
  return items.empty() ? Text() : Text(Msg::name_only, {std::move(items)});
}

// "violated: 2, passed: 5": worst first, without zeros.
Text outcomes_text(const OutcomeCounts& counts) {
  std::vector<Text> parts;
  for (const auto& [id, n] : {std::pair{Msg::overview_rows_dirty, counts.dirty},
                              {Msg::overview_rows_violated, counts.violated},
                              {Msg::overview_rows_inconclusive, counts.inconclusive},
                              {Msg::overview_count_unreadable, counts.unreadable},
                              {Msg::overview_rows_passed, counts.passed}})
    if (n > 0) parts.push_back(number_text(id, n));
  return list_text(std::move(parts));
}

Text settings_text(const OverviewCluster& cluster) {
  Text shown;
  const std::size_t count = std::min(cluster.differences.size(), kMaxMixedShown);
  for (std::size_t i = 0; i < count; ++i)
    shown = clauses(
        shown, {Msg::labelled, {cluster.differences[i].key, inner(cluster.differences[i].base)}});
  const std::size_t all = cluster.differences.size() + cluster.differences_more;
  return all > count ? clauses(shown, number_text(Msg::overview_and_more, all - count)) : shown;
}

// `nothing`: what a time of zero is called.
Cell summary_cell(const SampleSummary& summary, std::optional<Msg> nothing = {}) {
  const auto words = [&](const std::optional<Bounds>& bounds) {
    return nothing && bounds && bounds->upper <= 0 ? Text(*nothing) : bounds_text(bounds);
  };
  Cell cell(words(summary.median));
  if (summary.n == 0) return cell;
  const Text min = words(summary.min);
  const Text max = words(summary.max);
  cell.notes.push_back(
      min == max ? number_text(Msg::overview_n, summary.n)
                 : Text(Msg::overview_range, {inner(min), inner(max), CountValue{summary.n}}));
  return cell;
}

Text lost_of_text(std::uint64_t lost, std::uint64_t acknowledged, std::uint64_t not_read) {
  if (acknowledged == 0 || (lost == 0 && not_read > 0)) return Msg::unknown;
  return of_text(Msg::x_of_y, lost, acknowledged);
}

}  // namespace

Text span_text(const Overview& overview) {
  if (overview.from_utc.empty()) return {};
  const Text from(Msg::name_only, {UtcValue{overview.from_utc}});
  const Text to(Msg::name_only, {UtcValue{overview.to_utc}});
  return from == to ? from : Text(Msg::from_to, {inner(from), inner(to)});
}

Text headline_text(const Overview& overview) {
  Text rows = Msg::overview_nothing_known;
  if (!overview.scenarios.empty()) {
    OutcomeCounts counts;
    for (const OverviewScenario& row : overview.scenarios) counts.add(row.outcome);
    rows = {Msg::overview_rows,
            {CountValue{overview.scenarios.size()}, inner(outcomes_text(counts))}};
  }
  return sentences(rows, of_text(Msg::overview_counted, overview.counted, overview.runs));
}

Text dirty_alarm(const Overview& overview) {
  std::vector<std::string> runs;
  for (const OverviewScenario& row : overview.scenarios)
    for (const Row& run : row.runs)
      if (run->verdict == RunVerdict::dirty) runs.push_back(run->run_id);
  return runs.empty() ? Text() : Text(Msg::overview_dirty_alarm, {join(runs, ", ")});
}

std::vector<Text> mixed_runs(const Overview& overview) {
  std::vector<Text> lines;
  if (overview.clusters.size() > 1) {
    std::vector<Text> names;
    for (const OverviewCluster& cluster : overview.clusters)
      names.push_back(cluster_name_text(cluster.cluster));
    lines.push_back({Msg::overview_mixed_clusters, {CountValue{names.size()}, std::move(names)}});
  }
  for (const OverviewCluster& cluster : overview.clusters)
    if (!cluster.differences.empty())
      lines.push_back({Msg::overview_mixed_settings,
                       {inner(cluster_name_text(cluster.cluster)),
                        CountValue{cluster.differences.size() + cluster.differences_more},
                        inner(settings_text(cluster))}});
  for (const OverviewScenario& row : overview.scenarios)
    if (row.versions > 1 && row.version == 1)
      lines.push_back({Msg::overview_mixed_versions, {row.scenario, CountValue{row.versions}}});
  return lines;
}

Text cluster_name_text(const std::string& name) {
  return name.empty() ? Text(Msg::overview_cluster_unknown) : Text(name);
}

std::vector<Text> version_texts(const OverviewCluster& cluster) {
  std::vector<Text> lines;
  for (const OverviewVersion& version : cluster.versions)
    lines.push_back(version.nodes.empty()
                        ? Text(Msg::two_sentences, {version.program, version.value})
                        : Text(Msg::overview_version_on,
                               {version.program, version.value, join(version.nodes, ", ")}));
  return lines;
}

Text version_text(const OverviewScenario& row) {
  if (!row.version_known) return Msg::overview_version_unknown;
  return row.versions < 2 ? Text() : of_text(Msg::overview_version_of, row.version, row.versions);
}

Text row_name(const Overview& overview, const OverviewScenario& row) {
  Text name = row.scenario;
  const auto add = [&name](const Text& part) { name = {Msg::dotted, {inner(name), inner(part)}}; };
  if (const Text version = version_text(row); !version.empty()) add(version);
  if (overview.clusters.size() > 1) add(cluster_name_text(row.cluster));
  return name;
}

std::vector<Text> row_notes(const OverviewScenario& row) {
  std::vector<Text> notes;
  const RunRow& run = row.newest();
  if (!run.title.empty() && run.title != row.scenario) notes.emplace_back(run.title);
  if (run.attended) notes.emplace_back(Msg::run_attended);
  return notes;
}

Cell faults_cell(const OverviewScenario& row) {
  std::vector<Text> faults;
  for (const OverviewFault& fault : row.faults)
    faults.push_back({Msg::overview_fault_on, {fault.fault, join(fault.nodes, ", ")}});
  if (faults.empty()) return Msg::unknown;
  if (faults.size() > kMaxFaultsShown) {
    const std::size_t more = faults.size() - kMaxFaultsShown;
    faults.resize(kMaxFaultsShown);
    faults.push_back(number_text(Msg::overview_faults_more, more));
  }
  Cell cell(faults.front());
  cell.notes.assign(faults.begin() + 1, faults.end());
  return cell;
}

Cell outcome_cell(const OverviewScenario& row) {
  return with_notes({words_for(row.outcome), tone_of(row.outcome)},
                    {outcomes_text(row.counts), acceptance_text(row.newest())});
}

Text counted_text(const OverviewScenario& row) {
  return of_text(Msg::x_of_y, row.counted, row.runs.size());
}

namespace {

Cell measured_cell(const OverviewScenario& row, MeasureKind kind) {
  const SampleSummary summary = values_of(row.measures, kind);
  Cell cell = summary_cell(summary);
  if (summary.n > 0 && summary.missing > 0)
    cell.notes.push_back(of_text(Msg::overview_unknown_in, summary.missing, row.counted));
  return cell;
}

}  // namespace

Cell outage_cell(const OverviewScenario& row) {
  return measured_cell(row, MeasureKind::outage);
}

Cell latency_cell(const OverviewScenario& row) {
  return measured_cell(row, MeasureKind::latency);
}

Cell lost_cell(const OverviewScenario& row) {
  Cell cell(lost_of_text(row.lost, row.acknowledged, row.not_read_back));
  if (row.has_loss_on_copy) cell.notes.emplace_back(Msg::loss_on_copy);
  if (row.not_read_back > 0) cell.notes.push_back(number_text(Msg::card_unread, row.not_read_back));
  if (row.loss_known > 0 && row.loss_known < row.counted)
    cell.notes.push_back(
        of_text(Msg::overview_unknown_in, row.counted - row.loss_known, row.counted));
  return cell;
}

Cell redundancy_cell(const OverviewScenario& row) {
  if (row.counted == 0) return Msg::unknown;
  const SampleSummary redundancy = values_of(row.measures, MeasureKind::redundancy);
  if (!redundancy.median) {
    const bool whole = std::ranges::all_of(
        row.runs, [](const Row& run) { return !run->counts || run->is_whole_at_end(); });
    return whole ? Msg::whole_at_end : Msg::not_seen;
  }
  Cell cell = summary_cell(redundancy, Msg::never_lost);
  if (redundancy.median->upper > 0) cell.text = {Msg::after_time, {inner(cell.text)}};
  if (redundancy.missing > 0)
    cell.notes.push_back(of_text(Msg::overview_not_seen_in, redundancy.missing, row.counted));
  return cell;
}

Cell largest_cell(const OverviewScenario& row) {
  // Without an outage there are no phases.
  const SampleSummary outage = values_of(row.measures, MeasureKind::outage);
  const bool nothing = outage.n == row.counted && outage.max && outage.max->upper <= 0;
  if (row.largest.empty()) return nothing ? Text("–") : Text(Msg::unknown);
  Cell cell(row.largest);
  if (row.counted > 1)
    cell.notes.push_back(of_text(Msg::overview_in_runs, row.largest_in, row.counted));
  if (!row.governed_by.empty())
    cell.notes.push_back({Msg::overview_governed_by, {inner(row.governed_by)}});
  return cell;
}

Cell class_cell(const OverviewScenario& row) {
  if (row.at_most == ClusterClass::unknown) return Msg::unknown;
  Cell cell(name_of(row.at_most));
  if (row.class_known < row.counted)
    cell.notes.push_back(of_text(Msg::overview_said_by, row.class_known, row.counted));
  return cell;
}

std::vector<SummedMeasure> phases_of(const OverviewScenario& row) {
  return where(row.measures, [](const MeasureId& one) { return one.kind == MeasureKind::phase; });
}

Text phase_name(const MeasureId& phase) {
  return {Msg::overview_phase, phase.words().values};
}

Text one_line(const Cell& cell) {
  Text notes;
  for (const Text& note : cell.notes) notes = clauses(notes, note);
  return with_note(cell.text, notes);
}

Text started_text(const RunSummary& run) {
  if (run.started_utc.empty()) return Msg::unknown;
  return UtcValue{run.started_utc};
}

Text lost_text(const RunRow& run) {
  if (run.loss_seen == LossSeen::nowhere) return Msg::unknown;
  Text lost = lost_of_text(run.lost, run.rpo.acknowledged, run.rpo.not_read_back());
  if (run.loss_seen == LossSeen::on_copy) lost = with_note(lost, Msg::loss_on_copy);
  if (run.rpo.not_read_back() == 0) return lost;
  return with_note(lost, number_text(Msg::card_unread, run.rpo.not_read_back()));
}

Text class_name_text(const RunSummary& run) {
  if (run.cluster_class == ClusterClass::unknown) return Msg::unknown;
  return name_of(run.cluster_class);
}

Text bounds_text(const std::optional<Bounds>& bounds) {
  if (!bounds) return Msg::unknown;
  if (std::isinf(bounds->lower)) return Msg::not_seen;
  if (std::isinf(bounds->upper)) return OutageValue{bounds->lower, std::nullopt, true};
  if (bounds->lower > 0 && bounds->lower == bounds->upper) return DurationValue{bounds->lower};
  if (bounds->upper <= 0) return OutageValue{0.0, 0.0, false};
  // Whether there was anything at all is not known.
  if (bounds->lower <= 0) return {Msg::overview_up_to, {DurationValue{bounds->upper}}};
  return time_value(*bounds);
}

Text phase_time_text(const std::optional<Bounds>& bounds) {
  if (bounds && bounds->upper <= 0) return DurationValue{0};
  return bounds_text(bounds);
}

Text counts_text(const OverviewCheck& check) {
  return {Msg::overview_check_counts,
          {CountValue{check.failed}, CountValue{check.unknown}, CountValue{check.passed}}};
}

}  // namespace ernstfall
