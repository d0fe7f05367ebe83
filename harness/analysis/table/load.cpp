// load: assembles a report from a run folder.
#include "harness/analysis/table/load.h"

#include <algorithm>
#include <set>
#include <vector>

#include "harness/analysis/table/folders.h"
#include "harness/analysis/verdict/observer.h"
#include "harness/analysis/verdict/unreadable_uploads.h"
#include "harness/execution/inject/journal.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/stored_scenario.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// What is still to be undone on a node, in words; empty if nothing is.
Text owed_text(const JournalState& journal) {
  Text all;
  for (const UndoEntry& undo : journal.undos) {
    if (undo.clean || !(undo.applied || undo.has_dead_man)) continue;
    const Text what =
        undo.what.empty() ? Text(Msg::owed_undo, {std::to_string(undo.id)}) : undo.what;
    const Text owed(undo.applied ? Msg::owed_not_undone : Msg::owed_never_applied, {inner(what)});
    all = clauses(all, undo.problem.empty() ? owed : with_note(owed, undo.problem));
  }
  return all;
}

// The order may arrive after the history has ended. Users were protected from no such cut.
void take_overdue_order(RunReport& report, const JournalState& journal) {
  if (!journal.late_cut && !journal.is_watched()) return;
  if (report.verdict == RunVerdict::inconclusive)
    report.next_steps = {Msg::next_after_overdue_order};
  Aftermath& aftermath = report.aftermath;
  aftermath.protection_took_ns.reset();
  aftermath.overdue_order =
      journal.late_cut ? late_cut_text(*journal.late_cut) : Text(Msg::end_order_unanswered);
  if (journal.late_cut && journal.late_cut->files) {
    const FilesAtRisk& files = *journal.late_cut->files;
    aftermath.files_at_risk = {files.count, files.first, files.problem};
  }
}

// The newest other run of `scenario` on `cluster` that is next to this one and has a result.
std::optional<RunSummary> sibling_of(const fs::path& run_folder, const std::string& scenario,
                                     const std::string& cluster) {
  if (scenario.empty()) return std::nullopt;
  std::error_code ec;
  const fs::path self = fs::canonical(run_folder, ec);
  std::set<std::pair<std::string, fs::path>, std::greater<>> by_start;
  for (const fs::path& folder : folders_in(self.parent_path()))
    if (const RunSummary run = read_meta(folder);
        run.scenario == scenario && run.cluster == cluster && folder != self)
      by_start.emplace(run.started_utc, folder);
  for (const auto& [started, folder] : by_start)
    if (auto run = read_summary(folder)) return std::move(*run);
  return std::nullopt;
}

}  // namespace

Result<LoadedRun> load_run(const fs::path& run_folder, const Catalogue& catalogue,
                           Sibling sibling) {
  std::error_code ec;
  if (!fs::is_directory(run_folder, ec))
    return fail_at(Errc::usage, run_folder.string(), "no such run folder");
  if (folder_kind(run_folder) == FolderKind::other)
    return fail_at(Errc::usage, run_folder.string(),
                   "expected the folder of a run, such as runs/latest");
  ERNSTFALL_TRY(const Cluster cluster, load_cluster(run_folder / "cluster.yaml"));
  ERNSTFALL_TRY(Scenario scenario, load_stored_scenario(run_folder, catalogue));
  ERNSTFALL_TRY(const Json meta, read_json(run_folder / "meta.json"));
  // The copy in the run folder is called scenario.yaml whatever the scenario's own name is.
  if (const std::string name = text_of(meta, "scenario"); !name.empty()) scenario.name = name;
  ERNSTFALL_TRY(History history, read_history(run_folder / "history"));
  ERNSTFALL_TRY(const JournalState journal, read_journal(run_folder));
  const Text owed = owed_text(journal);
  // Killed between two records: nothing in the history itself says that more was to come.
  history.unfinished = !journal.ended;
  history.truncated = history.truncated || history.unfinished;
  discount_blind_samples(history);
  discount_unreadable_uploads(history);
  const auto seed = meta.find("seed");
  // The nodes' settings before the fault; without them, predictions use defaults and say so.
  const auto environment = read_environment(run_folder);
  LoadedRun run{{}, std::move(history), std::move(scenario)};
  run.report =
      assemble({run.history, cluster, run.scenario,
                seed != meta.end() && seed->is_number_unsigned() ? seed->get<std::uint64_t>() : 0,
                !owed.empty(), owed,
                sibling_of(run_folder, sibling == Sibling::wanted ? run.scenario.compare_with : "",
                           cluster.name),
                environment ? *environment : Environment{}});
  for (const UndoEntry& undo : journal.undos)
    if (!undo.clean && journal.is_pending()) run.report.pending.push_back(undo.problem);
  // A resync that is under way needs no repair.
  if (journal.is_pending())
    std::erase_if(run.report.next_steps,
                  [](const Text& step) { return step.id == Msg::next_redundancy; });
  take_overdue_order(run.report, journal);
  run.report.accepted_residue = journal.accepted;
  if (const std::string version = text_of(meta, "program_version"); !version.empty())
    run.report.versions.emplace("ernstfall", version);
  return run;
}

Result<RunReport> load_report(const fs::path& run_folder, const Catalogue& catalogue) {
  ERNSTFALL_TRY(LoadedRun run, load_run(run_folder, catalogue));
  return std::move(run.report);
}

}  // namespace ernstfall
