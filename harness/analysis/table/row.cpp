// row: takes a run's row from its report, and says why a run is left out.
#include "harness/analysis/table/row.h"

#include <algorithm>
#include <set>

#include "harness/analysis/run/advice.h"
#include "harness/analysis/run/json/result.h"
#include "harness/analysis/run/protocol_advice.h"
#include "harness/analysis/run/recovery/predict.h"
#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/verdict/observer.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMostEvidenceInRow = 4;  // of one check

Text why_inconclusive(const RunReport& report) {
  for (const FaultResult& fault : report.faults)
    if (fault.outcome != FaultOutcome::held) {
      Text what(Msg::lo_fault, {fault.fault, fault.node, inner(words_for(fault.outcome))});
      if (!fault.problem.empty()) {
        what.id = Msg::lo_fault_because;
        what.values.push_back(inner(fault.problem));
      }
      return what;
    }
  for (const CheckResult& check : report.checks)
    if (check.verdict == Verdict::unknown) return labelled(check.name, check.message);
  return report.why;
}

Text why_dirty(const RunReport& report) {
  if (!report.journal_problem.empty()) return report.journal_problem;
  for (const FaultResult& fault : report.faults)
    if (fault.dirty) return {Msg::proof_fault_by, {fault.fault, fault.node, inner(fault.problem)}};
  return {};
}

Text why_not_counted(const RunReport& report) {
  if (report.verdict == RunVerdict::dirty) return {Msg::lo_dirty, {inner(why_dirty(report))}};
  if (!report.aborted.empty()) return {Msg::lo_ended_early, {inner(report.aborted)}};
  if (report.history_truncated) return Msg::lo_cut;
  return {Msg::lo_inconclusive, {inner(why_inconclusive(report))}};
}

// A run that the user stopped says nothing about the cluster.
bool may_hide_answer(const RunReport& report) {
  const auto has_begun = [](const FaultResult& fault) { return fault.effect_at.has_value(); };
  return report.verdict == RunVerdict::dirty || (std::ranges::any_of(report.faults, has_begun) &&
                                                 report.aborted.id != Msg::rec_stopped_by_user);
}

void take_recovery(RunRow& row, const RunReport& report) {
  row.longest = report.longest_outage();
  row.worst_ended = report.worst_ended_outage();
  row.later_outages = report.later_outages();
  row.failback = report.rto.failback;
  row.reaction_ms = report.rto.reaction_ms;
  row.probe_period_ms = report.rto.probe_period_ms;
  row.scatter_ms = timer_scatter_ms(report);
  row.redundancy_ms = report.rto.redundancy_ms;
  std::string from;
  for (const PhaseSpan& span : report.phases) {
    if (span.until == &step::kBaseline) continue;
    row.phases.push_back(
        {from, std::string(span.until->name), {to_ms(span.lower_ns), to_ms(span.upper_ns)}});
    from = span.until->name;
  }
  if (report.recovery.largest != nullptr) row.largest_phase = report.recovery.largest->words;
  row.largest_governed_by = report.recovery.largest_governed_by;
  row.path_advice = report.path.first_advice;
  for (const HopCourse& course : report.path.hops)
    if (takes_node_away(report) && course.hop.has_pods() && course.hop.kind != HopKind::pod &&
        course.hop.is_certain && course.hop.is_only_on(report.faults.front().node))
      row.lone_hops[report.faults.front().node].push_back(course.hop.title());
}

RehearsedStandby rehearsed_standby(const RehearsalResult& rehearsal) {
  const std::optional<RpoResult>& cut = rehearsal.power_cut;
  RpoResult figures = cut && cut->seen == LossSeen::on_copy ? *cut : RpoResult();
  if (cut) figures.cuts = cut->cuts;
  return {rehearsal.verdict,
          rehearsal.summary,
          rehearsal.predicted_outage_ms,
          rehearsal.predicted_by,
          std::move(figures),
          cut ? clauses(failed_starts_text(cut->cuts), power_cut_text(*cut)) : Text()};
}

bool only_its_limit_is_open(const RunRow& run) {
  std::vector<Msg> open;
  for (const CheckResult& check : run.checks)
    if (check.verdict != Verdict::pass) open.push_back(check.message.id);
  const auto held = [](const FaultResult& fault) { return fault.outcome == FaultOutcome::held; };
  return run.why_not.id == Msg::lo_inconclusive && open == std::vector{Msg::rto_inside} &&
         std::ranges::all_of(run.faults, held);
}

}  // namespace

RunRow row_of(const RunReport& report, const History& history) {
  RunRow row;
  static_cast<RunSummary&>(row) = summary_of(Json(result_json(report)));
  row.title = report.title;
  row.cause = report.cause;
  row.effect = report.effect;
  row.versions = report.versions;
  if (!row.counts) row.why_not = why_not_counted(report);
  row.may_hide = !row.counts && may_hide_answer(report);
  row.is_cut = report.history_truncated;
  if (was_blind_in_fault(report))
    row.blind = report.blind.empty() ? Text(Msg::unknown) : blind_text(report.blind);
  row.soak = report.soak;
  row.is_series = report.is_series();
  row.is_overload = !report.capacity.empty() || !report.household.empty();
  row.faults = report.faults;
  for (const Impact& step : report.impacts)
    row.impacts.push_back({step.node, step.is_first, !step.taken_over_by.empty(), step.downloads,
                           step.uploads, step.reset, step.harm()});
  row.checks = report.checks;
  for (CheckResult& check : row.checks)
    check.evidence.resize(
        check.verdict == Verdict::pass ? 0 : std::min(check.evidence.size(), kMostEvidenceInRow));
  take_recovery(row, report);
  row.rpo = report.rpo;
  if (report.blocks) row.blocks_acknowledged = report.blocks->acknowledged;
  row.lost_data = lost_acknowledged_data(report);
  row.latencies = report.latencies;
  row.answers = answers_during_fault(report, history);
  if (!report.household.empty()) row.second_copy = report.household.back().words();
  row.standbys = pluck(report.rehearsals, rehearsed_standby);
  // A new row takes the way of a kept one, so that no judge can come to rely on more than is kept.
  return json_as<RunRow>(Json(exact_json_of(row, row_fields)), row_fields);
}

RunRow row_with_problem(RunSummary meta, const std::string& problem) {
  RunRow row;
  static_cast<RunSummary&>(row) = std::move(meta);
  row.problem = problem;
  row.why_not = {Msg::lo_not_readable, {problem}};
  row.may_hide = true;
  return row;
}

const CheckResult* RunRow::check(const CheckType& type) const {
  return find_by(checks, &CheckResult::name, type.name);
}

bool RunRow::is_whole_at_end() const {
  const CheckResult* converged = check(kConverged);
  return (soak || is_series) && converged != nullptr && converged->verdict == Verdict::pass;
}

std::optional<RunFinding> left_out(const Row& run, CountedFor judge) {
  if (judge == CountedFor::assessment) {
    if (only_its_limit_is_open(*run)) return std::nullopt;
    if (run->counts && run->is_overload && run->cluster_class != ClusterClass::unsafe)
      return RunFinding{Verdict::unknown, Msg::cap_own_overload, run};
  }
  if (run->counts) return std::nullopt;
  return RunFinding{Verdict::unknown, run->why_not, run};
}

std::vector<RunFinding> left_out(const Rows& runs, CountedFor judge) {
  std::vector<RunFinding> findings;
  for (const Row& run : runs)
    if (auto why = left_out(run, judge)) findings.push_back(std::move(*why));
  return findings;
}

Rows counted(const Rows& runs, CountedFor judge) {
  return where(runs, [judge](const Row& run) { return !left_out(run, judge); });
}

Rows readable(const Rows& runs) {
  return where(runs, [](const Row& run) { return run->problem.empty(); });
}

std::vector<RunSummary> summaries_of(const Rows& runs) {
  auto summaries = pluck(runs, [](const Row& run) -> RunSummary { return *run; });
  std::ranges::stable_sort(summaries, {}, &RunSummary::started_utc);
  return summaries;
}

std::vector<const Environment*> environments_of(const Rows& runs) {
  std::set<const Environment*> all;
  for (const Row& run : runs) all.insert(&run->made_with->environment);
  return {all.begin(), all.end()};
}

}  // namespace ernstfall
