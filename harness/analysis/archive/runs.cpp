// runs: reads run folders, and says why a run does not count.
#include "harness/analysis/archive/runs.h"

#include <algorithm>
#include <set>

#include "harness/analysis/archive/load.h"
#include "harness/execution/suite/suite_log.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// Includes repeats: the one that failed is the reason for repeating.
Result<std::vector<fs::path>> folders_of(const fs::path& path) {
  std::error_code ec;
  const fs::path folder = fs::canonical(path, ec);
  if (ec) return fail_at(Errc::usage, path.string(), "no such folder");
  if (folder_kind(folder) == FolderKind::run) return std::vector<fs::path>{folder};
  std::vector<fs::path> found;
  for (const fs::path& entry : folders_with_repeats(folder)) {
    const FolderKind kind = folder_kind(entry);
    if (kind == FolderKind::run) found.push_back(entry);
    if (kind == FolderKind::broken_suite) ERNSTFALL_CHECK(read_suite(entry));
  }
  if (found.empty())
    return fail_at(Errc::usage, path.string(), "neither a run folder nor a folder with some");
  return found;
}

bool fault_had_begun(const RunReport& report) {
  return std::ranges::any_of(report.faults,
                             [](const FaultResult& fault) { return fault.effect_at.has_value(); });
}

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

}  // namespace

StoredRun read_run(const fs::path& folder, const Catalogue& catalogue, Siblings& siblings) {
  StoredRun run;
  run.folder = folder.string();
  run.report.run_id = folder.filename().string();
  auto report = load_report(folder, catalogue, &siblings);
  auto environment = read_environment(folder);
  if (!report)
    run.problem = to_string(report.error());
  else if (!environment)
    run.problem = to_string(environment.error());
  if (report) {
    run.report = std::move(*report);
  } else {
    const RunSummary meta = read_meta(folder);
    run.report.scenario = meta.scenario;
    run.report.cluster = meta.cluster;
    run.report.started_utc = meta.started_utc;
  }
  std::error_code ec;
  run.has_page = fs::exists(folder / "report.html", ec);
  if (environment) run.environment = std::move(*environment);
  add_versions(run.environment, run.report.versions);
  return run;
}

Result<std::vector<StoredRun>> read_runs(const std::vector<fs::path>& paths,
                                         const Catalogue& catalogue, std::size_t most) {
  std::vector<fs::path> folders;
  std::set<fs::path> known;
  for (const fs::path& path : paths) {
    ERNSTFALL_TRY(const std::vector<fs::path> found, folders_of(path));
    for (const fs::path& folder : found) {
      if (!known.insert(folder).second)
        return fail_at(Errc::usage, folder.string(), "this run is there twice");
      folders.push_back(folder);
    }
  }
  if (folders.size() > most)
    return fail(Errc::usage, "{} runs; {} are the most", folders.size(), most);
  std::vector<StoredRun> runs;
  Siblings siblings;
  for (const fs::path& folder : folders) runs.push_back(read_run(folder, catalogue, siblings));
  return runs;
}

std::optional<LeftOutRun> left_out(const StoredRun& run) {
  const RunReport& report = run.report;
  if (!run.problem.empty())
    return LeftOutRun{report.run_id, {Msg::lo_not_readable, {run.problem}}, true};
  if (report.verdict == RunVerdict::dirty)
    return LeftOutRun{report.run_id, {Msg::lo_dirty, {inner(why_dirty(report))}}, true};
  const bool begun = fault_had_begun(report);
  // A run that the user stopped says nothing about the cluster.
  if (!report.aborted.empty())
    return LeftOutRun{report.run_id,
                      {Msg::lo_ended_early, {inner(report.aborted)}},
                      begun && report.aborted.id != Msg::rec_stopped_by_user};
  if (report.history_truncated) return LeftOutRun{report.run_id, Msg::lo_cut, begun};
  if (report.verdict == RunVerdict::inconclusive)
    return LeftOutRun{
        report.run_id, {Msg::lo_inconclusive, {inner(why_inconclusive(report))}}, begun};
  return std::nullopt;
}

std::optional<LeftOutRun> left_out_of_assessment(const StoredRun& run) {
  const RunReport& report = run.report;
  std::optional<LeftOutRun> out = left_out(run);
  if (!out && (!report.capacity.empty() || !report.household.empty()) &&
      report.cluster_class != ClusterClass::unsafe)
    return LeftOutRun{report.run_id, Msg::cap_own_overload};
  if (!out || out->why.id != Msg::lo_inconclusive) return out;
  const auto held = [](const FaultResult& fault) { return fault.outcome == FaultOutcome::held; };
  std::vector<Msg> open;
  for (const CheckResult& check : report.checks)
    if (check.verdict != Verdict::pass) open.push_back(check.message.id);
  if (open == std::vector{Msg::rto_inside} && std::ranges::all_of(report.faults, held))
    return std::nullopt;
  return out;
}

RunSummary summary_of(const StoredRun& run) {
  const RunReport& report = run.report;
  RunSummary row;
  row.folder = run.folder;
  row.run_id = report.run_id;
  row.cluster = report.cluster;
  row.scenario = report.scenario;
  row.started_utc = report.started_utc;
  if (const auto out = left_out(run))
    row.why_not = out->why;
  else
    row.counts = true;
  row.has_page = run.has_page;
  row.readable = run.problem.empty();
  if (!row.readable) return row;
  row.verdict = report.verdict;
  row.accepted = report.accepted;
  row.outage = report.rto.outage();
  if (&report.longest_outage() != &report.rto) row.longer_outage = report.longest_outage().outage();
  row.all_outages = report.all_outages();
  row.survived = report.survived();
  row.unreadable = report.rpo.stuck;
  if (report.rto.failback) row.way_back_ms = report.rto.failback->upper_ms;
  row.outage_allowed_ms = report.rto_allowed_ms;
  if (!report.latencies.empty()) {
    const ProbeLatency& latency = report.latencies.front();
    if (latency.before.p50) row.latency_before_ms = latency.before.p50->ms;
    if (latency.during.p50) row.latency_during_ms = latency.during.p50->ms;
  }
  row.acknowledged = report.rpo.acknowledged;
  row.lost = report.rpo.lost;
  row.loss_seen = report.rpo.seen;
  row.not_read_back = report.rpo.stuck + report.rpo.unaudited;
  row.redundancy_ms = report.rto.redundancy_ms;
  row.whole_at_end = report.has_many_faults() && is_whole_at_end(report);
  row.cluster_class = report.cluster_class;
  return row;
}

}  // namespace ernstfall
