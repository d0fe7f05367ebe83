// status: joins the risks, the class, each fault's telling run and the trend.
#include "harness/analysis/status/status.h"

#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace cluster_status {
namespace {

namespace fs = std::filesystem;

using Runs = std::vector<const RunSummary*>;

// Of one scenario. More would not change its class, because telling_run() adds the worst.
constexpr std::size_t kMostRunsForClass = 20;

Rows rows_for(const Runs& runs, const StatusSources& sources) {
  const auto has_row = [&sources](const RunSummary* run) {
    return sources.rows_of && !run->folder.empty();
  };
  const Runs kept = where(runs, has_row);
  const auto folder_of = [](const RunSummary* run) { return fs::path(run->folder); };
  const Rows read = kept.empty() ? Rows() : sources.rows_of(pluck(kept, folder_of));
  auto next = read.begin();
  return pluck(runs, [&](const RunSummary* run) -> Row {
    if (has_row(run)) return *next++;
    RunRow row;
    static_cast<RunSummary&>(row) = *run;
    return std::make_shared<const RunRow>(std::move(row));
  });
}

Risks risks_over_time(const TrendReport& trend) {
  Risks risks;
  for (const TrendScenario& row : trend.scenarios)
    if (const RunSummary& run = row.runs.back(); row.is_slower())
      risks.push_back({RiskWeight::slower,
                       "slower:" + row.scenario,
                       {Msg::risk_slower, {inner(test_name(run))}},
                       Msg::do_read_trend,
                       run.started_utc,
                       Risk::Source::run,
                       run.run_id,
                       run.folder});
  if (!trend.gaps.empty() && trend.gaps.front().after_utc == trend.nights.front().started_utc)
    risks.push_back({RiskWeight::untested,
                     "nights",
                     {Msg::risk_no_nights, {CountValue{trend.gaps.front().nights}}},
                     Msg::do_look_at_timer,
                     trend.now_utc});
  return risks;
}

SortedRisks all_risks(const StatusSources& sources, const TrendReport& trend) {
  Risks risks = risks_over_time(trend);
  for (const RunSummary& run : sources.table.runs)
    if (run.verdict == RunVerdict::dirty && !sources.unhealed_run.empty() &&
        fs::path(run.folder).filename() == fs::path(sources.unhealed_run).filename())
      risks.push_back({RiskWeight::left_dirty,
                       "dirty",
                       {Msg::risk_dirty, {inner(test_name(run))}},
                       {Msg::do_heal, {shell_quote_word(run.folder)}},
                       run.started_utc,
                       Risk::Source::run,
                       run.run_id,
                       run.folder});
  return risks_of_cluster(sources.table, sources.seen, sources.now_utc, risks);
}

// A prediction can rule a class out, but never confirms one.
void take_predictions(Assessment& assessment, const Risks& findings) {
  if (assessment.cluster_class != ClusterClass::unknown) return;
  for (const Risk& risk : findings) {
    const ClusterClass at_most =
        risk.weight == RiskWeight::stays_down ? ClusterClass::backup_like : ClusterClass::data_ha;
    if (risk.source == Risk::Source::prediction &&
        class_rank(at_most) < class_rank(assessment.at_most))
      assessment.at_most = at_most;
  }
}

std::optional<Assessment> assessment_of(const StatusSources& sources, Runs runs,
                                        const Installed& today) {
  if (!sources.rows_of) return std::nullopt;
  std::map<std::string, std::size_t> taken;
  const std::vector<RunSummary>& past = sources.table.runs;
  for (auto run = past.rbegin(); run != past.rend(); ++run)
    if (today.is_that_of(*run) && ++taken[run->scenario] <= kMostRunsForClass)
      add_once(runs, &*run);
  std::erase_if(runs, [](const RunSummary* run) { return run->folder.empty(); });
  Result<Assessment> assessment =
      assess_runs(rows_for(runs, sources), {.target_ms = {}, .installed = today});
  if (!assessment) return std::nullopt;
  take_predictions(*assessment, sources.seen.findings);
  return std::move(*assessment);
}

// Real faults come before the rehearsal, whose figures are only predicted.
auto rank_of(const FaultStanding& fault) {
  const RunRow& run = *fault.run;
  return std::tuple(!run.rehearsal, !run.broken_invariants().empty(), run.lost_or_unreadable() > 0,
                    run.survived == false, run.verdict, worst_outage(run));
}

}  // namespace
}  // namespace cluster_status

SortedRisks risks_of_cluster(const RunTable& table, const LastSeen& seen,
                             const std::string& now_utc, const Risks& more) {
  return sort_risks({risks_of_runs(table.runs), seen.findings,
                     risks_of_limits(seen.limits, seen.limits_utc), more},
                    seen.accepted, now_utc);
}

ClusterStatus status_of(const StatusSources& sources) {
  using namespace cluster_status;
  const RunTable& table = sources.table;
  ClusterStatus status;
  status.trend = trend_of(table, sources.now_utc);
  const SortedRisks risks = all_risks(sources, status.trend);
  status.risks = risks.standing;
  status.accepted_risks = risks.accepted;
  status.seen = sources.seen;
  status.runs_folder = sources.runs_folder;
  if (!table.gates.empty()) status.gate = table.gates.back();
  const Installed today = Installed::last_seen_in(table.runs);
  Runs telling;
  for (const TrendScenario& row : status.trend.scenarios)
    if (row.scenario != kUpgradeTrialTag) telling.push_back(&telling_run(table.runs, row.scenario));
  for (const Row& run : rows_for(telling, sources))
    status.faults.push_back({run, !today.is_that_of(*run)});
  std::ranges::stable_sort(status.faults, std::greater(), rank_of);
  // An accepted risk still limits the class.
  for (const Risks* list : {&risks.standing, &risks.accepted})
    for (const Risk& risk : *list)
      if (const RunSummary* const run = find_by(table.runs, &RunSummary::run_id, risk.run_id))
        add_once(telling, run);
  status.assessment = assessment_of(sources, telling, today);
  return status;
}

RunsReport report_of_runs(Overview overview) {
  RunsReport report;
  for (const OverviewCluster& cluster : overview.clusters) {
    const RunTable table{cluster.cluster, summaries_of(cluster.runs)};
    const auto rows_of = [&cluster](const std::vector<std::filesystem::path>& folders) {
      return pluck(folders, [&cluster](const std::filesystem::path& folder) {
        return *find_by(cluster.runs, &RunRow::folder, folder.string());
      });
    };
    const Rows dirty =
        where(cluster.runs, [](const Row& run) { return run->verdict == RunVerdict::dirty; });
    report.clusters.push_back(status_of({.table = table,
                                         .now_utc = overview.to_utc,
                                         .unhealed_run = dirty.empty() ? "" : dirty.back()->folder,
                                         .rows_of = rows_of}));
  }
  report.overview = std::move(overview);
  return report;
}

}  // namespace ernstfall
