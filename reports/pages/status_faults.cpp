// status_faults: one row for each fault, with the figures that people mean. How long the test held
// the fault is no property of the cluster, so it never leads a cell.
#include <cmath>

#include "harness/analysis/verdict/catalog.h"
#include "harness/foundation/core/lists.h"
#include "reports/pages/run_words.h"
#include "reports/pages/status_sections.h"

namespace ernstfall {
namespace status_faults {
namespace {

// As a person would say it: "39 s", "2 min", "1 h 10 min".
Text spoken(double ms) {
  const std::int64_t seconds = std::llround(ms / 1000);
  const std::int64_t minutes = std::llround(ms / 60'000);
  if (ms < 1000) return Msg::status_under_a_second;
  if (seconds < 120) return FigureValue{fmt::format("{} s", seconds)};
  if (minutes < 60) return FigureValue{fmt::format("{} min", minutes)};
  return FigureValue{fmt::format("{} h {} min", minutes / 60, minutes % 60)};
}

Text spoken(const OutageValue& outage) {
  if (!outage.lower_ms) return Msg::unknown;
  if (!outage.upper_ms) return {Msg::at_least, {inner(spoken(*outage.lower_ms))}};
  // A slow service is asked seldom, so one figure can claim more than was seen.
  if (*outage.upper_ms <= std::max(*outage.lower_ms * 1.25, *outage.lower_ms + 3000))
    return spoken(*outage.upper_ms);
  if (*outage.lower_ms < 1000) return {Msg::overview_up_to, {inner(spoken(*outage.upper_ms))}};
  return {Msg::from_to, {inner(spoken(*outage.lower_ms)), inner(spoken(*outage.upper_ms))}};
}

Cell lasting_outage_cell(const RunRow& run) {
  const Cell cell(Msg::card_not_by_itself, Tone::bad);
  if (!run.outage.upper_ms) return with_notes(cell, {Msg::status_not_back});
  const Msg back = run.recovered_by == RecoveredBy::repair ? Msg::status_back_after_repair
                                                           : Msg::status_back_after;
  return with_notes(
      cell, {run.outage.has_bound() ? Text(back, {inner(spoken(run.outage.after_test()))}) : Text(),
             {Msg::status_in_all, {inner(spoken(run.outage))}}});
}

Cell own_outage_cell(const RunRow& run) {
  if (!run.outage.lower_ms || (!run.outage.observed && !run.outage.upper_ms))
    return Text(Msg::unknown);
  if (!run.outage.observed) return {Msg::status_no_outage, Tone::good};
  if (run.recovered_by > RecoveredBy::operator_steps) return lasting_outage_cell(run);
  return with_notes(
      spoken(run.outage),
      {run.recovered_by == RecoveredBy::itself ? Msg::status_by_itself : Msg::status_by_runbook});
}

Cell recovery_cell(const RunRow& run) {
  if (run.rehearsal) {
    const std::optional<double>& ms = run.rehearsal->predicted_outage_ms;
    return ms ? with_notes(spoken(*ms), {Msg::status_predicted}) : Cell(Text(Msg::unknown));
  }
  // A run without a verdict cannot rule an outage out, but one that it saw has happened.
  if (!run.counts)
    return run.outage.observed ? with_notes(spoken(run.outage), {Msg::status_no_verdict})
                               : Cell(Text(Msg::unknown));
  const bool hit_only_uploads =
      run.outage.observed && !run.longer_outage && run.longest.affected == Affected::uploads;
  return with_notes(
      own_outage_cell(run),
      {hit_only_uploads ? Msg::status_only_uploads : Text(),
       run.longer_outage ? Text(Msg::status_later_outage, {inner(spoken(*run.longer_outage))})
                         : Text()});
}

Cell lost_cell(const RunRow& run) {
  const auto [lost, acknowledged] = run.uploads_lost();
  const bool is_known = run.rehearsal || (run.loss_seen != LossSeen::nowhere && run.not_read == 0);
  if (lost == 0 && (acknowledged == 0 || !is_known)) return Text(Msg::unknown);
  const Text count = acknowledged > 0
                         ? Text(Msg::x_of_y, {CountValue{lost}, CountValue{acknowledged}})
                         : Text(CountValue{lost});
  const bool is_on_copy = run.rehearsal || run.loss_seen == LossSeen::on_copy;
  return with_notes({count, lost > 0 ? Tone::bad : Tone::none},
                    {is_on_copy ? Msg::loss_on_copy : Text()});
}

// A copy that does not start has lost no upload that could be counted, which is no good news.
Text failed_starts(const RunRow& run) {
  const CutTally cuts = run.cuts ? run.cuts->own : CutTally();
  if (cuts.does_not_start == 0) return {};
  return {Msg::risk_no_start, {CountValue{cuts.does_not_start}, CountValue{cuts.known()}}};
}

Cell copies_cell(const RunRow& run) {
  if (const Argv broken = run.broken_invariants(); !broken.empty())
    return with_notes({Msg::status_not_consistent, Tone::bad}, {join(broken, ", ")});
  const auto has_passed = [&run](const CheckType& type) {
    const CheckResult* const check = run.check(type);
    return check != nullptr && check->verdict == Verdict::pass;
  };
  if (has_passed(kBlockLoss) && has_passed(kNoSplitBrain))
    return with_notes(Text(Msg::status_consistent),
                      {{Msg::status_blocks_kept, {CountValue{run.blocks_acknowledged}}}});
  if (has_passed(kConverged) && has_passed(kNoSplitBrain))
    return with_notes(Text(Msg::status_in_sync), {Msg::status_blocks_untested});
  return Text(Msg::unknown);
}

Cell outcome_cell(const RunRow& run) {
  const bool has_class = run.counts ? run.cluster_class != ClusterClass::unknown
                                    : run.cluster_class == ClusterClass::unsafe;
  Cell cell = verdict_cell(run);
  // A scenario may allow an outage that is no good news.
  if (cell.tone == Tone::good && (run.survived == false || run.uploads_lost().lost > 0))
    cell.tone = Tone::none;
  return with_notes(cell, {has_class ? name_of(run.cluster_class) : ""});
}

Cell name_cell(const RunRow& run, const View& view) {
  const Text title = test_name(run);
  if (view.brief()) return run.scenario;
  const Cell cell = run.folder.empty() ? Cell(title) : Cell(link_to_run(run.folder, title, view));
  return with_notes(cell, {title == run.scenario ? "" : run.scenario});
}

}  // namespace
}  // namespace status_faults

Section faults_section(const ClusterStatus& status, const View& view) {
  using namespace status_faults;
  if (status.faults.empty()) return {Msg::status_faults, {Paragraph{Msg::status_no_faults}}};
  Table table{{},
              {{Msg::col_fault},
               {Msg::status_col_recovery},
               {Msg::status_col_lost},
               {Msg::status_col_copies},
               {Msg::status_col_verdict, false, Column::verdict},
               {Msg::status_col_measured, true}}};
  table.is_main = true;
  for (const auto& [run, is_outdated] : status.faults)
    table.rows.push_back({name_cell(*run, view), recovery_cell(*run),
                          with_notes(lost_cell(*run), {failed_starts(*run)}), copies_cell(*run),
                          status_faults::outcome_cell(*run),
                          with_notes(split(run->started_utc, 'T').front(),
                                     {is_outdated ? Msg::status_outdated : Text()})});
  return {Msg::status_faults, {std::move(table)}};
}

}  // namespace ernstfall
