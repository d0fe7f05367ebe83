// finish: proves that the cluster is as it was before the run, and collects the evidence.
#include "harness/execution/run/phases.h"
#include "harness/execution/run/recovery/heal.h"
#include "harness/execution/run/state/footprint.h"
#include "harness/execution/run/watchers/mounts.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"
#include "harness/foundation/process/docker.h"
#include "probes/service_folder.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

using nlohmann::json;
using std::chrono::minutes;
using std::chrono::seconds;

constexpr Nanos kKubernetesBackMax = minutes(1);  // scaled
constexpr Nanos kStartStateMax = minutes(3);      // scaled
constexpr Nanos kProveAgainMax = minutes(1);      // scaled
constexpr Nanos kLastOutageMax = seconds(10);     // scaled
constexpr Nanos kBriefAuditMax = seconds(15);     // scaled
constexpr Nanos kCollectMax = seconds(30);        // scaled

// sudo logs every command with its arguments, and those of a runbook step may be secret.
std::string without_sudo(const std::string& log) {
  Argv lines = split(log, '\n');
  std::erase_if(lines, [](const std::string& line) { return line.find(" sudo[") != line.npos; });
  return join(lines, "\n");
}

// Into RUN/nodes/NAME/. Best effort: missing.txt there names what could not be collected.
void collect_logs(const NodeSet& nodes, const std::filesystem::path& run_folder, Deadline deadline,
                  const std::stop_token& stop) {
  static const std::vector<std::pair<std::string, Argv>> kLogs{
      {"dmesg.txt", {"dmesg"}},
      {"journal.txt", {"journalctl", "-b", "--no-pager", "-n", "3000", "-o", "short-iso-precise"}},
      {"drbd-status.txt", {"drbdsetup", "status", "--verbose", "--statistics"}}};
  in_parallel(nodes.cluster().nodes, [&](const Node& node) {
    const std::filesystem::path folder = run_folder / "nodes" / node.name;
    if (!make_directories(folder)) return;
    // A container has no journal, and its kernel's messages are the host's.
    if (node.is_in_docker()) {
      const auto log = container_log(node.ssh.host, deadline, stop);
      (void)write_file_atomic(folder / (log ? "container.txt" : "missing.txt"),
                              log ? *log : to_string(log.error()));
      return;
    }
    std::string missing;
    for (const auto& [file, argv] : kLogs) {
      const auto result = nodes.remote(node.name)->exec({argv, {}, 4U << 20U}, deadline, stop);
      if (!result || !result->ok())
        missing += file + ": " + (result ? result->summary() : to_string(result.error())) + "\n";
      else if (const auto written = write_file_atomic(folder / file, without_sudo(result->out));
               !written)
        missing += file + ": " + to_string(written.error()) + "\n";
    }
    if (!missing.empty()) (void)write_file_atomic(folder / "missing.txt", missing);
  });
}

void keep_evidence(RunContext& run, Deadline deadline) {
  if (const Status kept = run.traffic->keep_as_evidence(deadline); !kept)
    return run.progress.warn("the broken files cannot be kept: " + to_string(kept.error()));
  run.event(kinds::kEvidenceKept, {{"folder", run_folder(kEvidence)}});
  run.progress.note("some files are broken, and stay in the folder " + run_folder(kEvidence));
}

void end_watch(RunContext& run) {
  // Reading every file back may have slowed the service, and an outage needs an end to be measured.
  if (run.touched && !run.emergency && !run.aborted)
    (void)run.wait_until_stable(run.within(kLastOutageMax + run.scenario.stable), run.stop);
  run.clocks->ask_all("the run ends", run.within(seconds(10)), run.stop);
  // The watch may not have found its way back to a node that has just booted.
  for (const json& look : look_at_mounts(run.nodes, run.stop)) run.event(kinds::kMounts, look);
  run.event(kinds::kWatchEnded);
  run.traffic->stop_probes();
  run.streams.stop();
  run.progress.watch(nullptr);
}

// This also waits for the recovery from a cut that has come meanwhile.
void look_for_late_order(RunContext& run) {
  run.order_watch->look({});
}

// A node may fail after the recovery, while it is compared with its state before.
bool are_cut_off_again(RunContext& run) {
  if (!run.touched || run.emergency || run.is_taken_over()) return false;
  const JournalState owed = run.journal->state();
  if (owed.open(UndoEntry::Stage::fault) != nullptr || owed.open(kServiceUndoId) != nullptr)
    return false;
  return (owed.has_open_undo() || !run.service_stable()) && users_are_cut_off(run.nodes, owed, {});
}

}  // namespace

// A run that was taken over must not act through its own journal any more.
void heal_own_run(RunContext& run) {
  const std::lock_guard lock(run.healing_mutex);
  const auto healed = heal_run(run.folder,
                               {.by = Healer::run,
                                .say = run.say,
                                .world = &run.nodes.world(),
                                .tell = run.options.on_emergency,
                                .advise = run.options.advise,
                                .own_journal = run.is_taken_over() ? nullptr : &*run.journal,
                                .node_back_max = run.scenario.node_back_max},
                               run.stop);
  if (!healed) run.progress.warn(to_string(healed.error()));
  const JournalState owed = run.journal->state();
  const UndoEntry* const service = owed.open(kServiceUndoId);
  if (service == nullptr || service->state == Open::users_harmed)
    run.set_emergency(service == nullptr ? Text() : service->problem);
}

// What is left is journalled as an undo of its own: the run is dirty until `heal` finds no difference
// any more.
void verify(RunContext& run) {
  if (!run.touched) return;
  for (const auto& undo_again : run.unproven)
    if (undo_again(run.within(kProveAgainMax)))
      run.progress.note("confirmed after all: the fault is undone");
  if (!run.unproven.empty()) watch_overdue_orders(run);
  const auto leave = [&run](const Text& why) {
    run.journal->leave_open(residue_undo(),
                            run.redundancy.pending ? Open::waits_for_resync : Open::failed, why);
  };
  const JournalState journal = run.journal->state();
  if (run.redundancy.pending) return leave(run.redundancy.trouble);
  if (journal.open(UndoEntry::Stage::restore) != nullptr)
    return leave(clauses(run.redundancy.trouble, Msg::end_not_compared));
  run.is_past_recovery = true;
  run.phase("verify", "comparing every node with its state before the run");
  // Users may be served before the API is up again, or before the watch next tries it.
  const Deadline heard = run.within(run.emergency ? Nanos() : kKubernetesBackMax);
  while (run.board->tally().misses_kubernetes && !heard.expired())
    if (!sleep_until(heard.at_most(kLookPeriod), run.stop)) break;
  const std::vector<StateDifference> differences =
      wait_until_same(run.nodes, journal.before(), Footprint(run.cluster, journal.undos),
                      run.within(run.emergency ? Nanos() : kStartStateMax), {}, run.say);
  std::vector<std::string> ours;
  for (const StateDifference& difference : differences) {
    if (difference.ours) ours.push_back(difference.text());
    run.report_residue(difference);
  }
  if (!ours.empty()) return leave(join(ours, "; "));
  if (!run.emergency)
    run.progress.note(differences.empty() ? "every node is as it was before the run"
                                          : "the run has left nothing on any node");
}

// An undo that is still open has had its time, and is left to the keeper.
void heal_the_rest(RunContext& run) {
  run.is_past_recovery = true;
  look_for_late_order(run);
  if (run.touched || run.aborted) name_real_failures(run);
  const bool has_relapsed = are_cut_off_again(run);
  if (has_relapsed) serve_users(run);
  const JournalState owed = run.journal->state();
  const UndoEntry* const failback = owed.open(UndoEntry::Stage::restore);
  const bool was_late = has_relapsed || !run.unproven.empty() || owed.is_watched() ||
                        owed.late_cut || (failback != nullptr && failback->state == Open::owed);
  const bool can_go_on = owed.has_open_undo() && !owed.is_pending() && !run.stopped() &&
                         owed.open(UndoEntry::Stage::fault) == nullptr;
  const bool is_stranded = run.emergency && failback != nullptr;
  if (run.is_taken_over())
    run.event(kinds::kAborted, put_message("why", Msg::end_taken_over, {}));
  else if (!can_go_on || !(was_late || is_stranded))
    return;
  run.phase("heal", "until the cluster is as it was before the run");
  run.traffic->stop_load();
  heal_own_run(run);
}

void collect(RunContext& run) {
  // What follows touches only the run's own files, which nobody else does while it lives.
  run.journal->only_while([] { return true; });
  run.phase("collect", "reading every recorded write back");
  record_files_at_risk(run);
  run.traffic->stop_load();
  // Under a rate limit the probes would use up what the read-back needs.
  run.traffic->ease_probes(std::ranges::any_of(run.board->views(), &SourceView::was_turned_away));
  // Beside the probes, the read-back would overload a slow service that a rehearsal is to spare.
  const bool reads_alone = run.traffic->spares_service();
  if (reads_alone) end_watch(run);
  // Without a fault, nothing is learnt by waiting for a service that processes no uploads.
  const bool is_in_vain = !run.touched && run.board->uploads_are_unreadable();
  const Deadline read_by = run.within(is_in_vain ? kBriefAuditMax : kAuditMax);
  if (const auto audit = run.traffic->audit(read_by, run.stop, run.say); !audit)
    run.progress.warn("audit: " + to_string(audit.error()));
  look_for_late_order(run);
  if (!run.service_stable() && !run.stopped()) name_real_failures(run);
  if (!reads_alone) end_watch(run);
  const Thread logs(
      [&run] { collect_logs(run.nodes, run.folder, run.within(kCollectMax), run.stop); });
  // Files cannot be removed from a dead volume: try once, leave the rest to heal.
  Nanos cleanup_max = run.volume_is_dead ? Nanos(seconds(1)) : kCollectMax;
  // A long run has written many files, and on a durable volume each removal crosses the line.
  if (!run.volume_is_dead && !run.emergency) cleanup_max += Nanos(run.clock.now()) / 3;
  if (run.board->tally().broken_files > 0) keep_evidence(run, run.within(cleanup_max / 2));
  const auto removed =
      may_leave_files(run) ? run.traffic->cleanup(run.within(cleanup_max)) : Status();
  if (removed) {
    run.journal->note(Record::files_removed);
    return;
  }
  run.progress.warn("the run's files are still there: " + to_string(removed.error()));
  look_for_late_order(run);
}

Status close_run(RunContext& run) {
  // Everything that writes into the history ends before it is closed.
  run.order_watch.reset();
  run.watchers.stop();
  run.metric.reset();
  run.clocks.reset();
  run.traffic.reset();
  if (const Status back = run.reboot_lock ? run.reboot_lock->release({}) : Status(); !back)
    run.progress.warn("kured's lock was not given back, and runs out: " + to_string(back.error()));
  if (const std::string left = run.nodes_lock->release(); !left.empty())
    run.progress.warn("the lock of the cluster was not given back everywhere, and runs out: " +
                      left);
  run.journal->note(Record::lock_released);
  const Status closed = run.board->close();
  run.journal->note(Record::run_end);
  // The keeper takes a journal without its end for that of a run that has died, and heals it.
  ERNSTFALL_CHECK(run.journal->catch_up());
  retire_journal(run);
  if (needs_keeper(run.journal->state()))
    run.progress.warn("the supervisor stays until the cluster is whole; see " +
                      (run.folder / "keeper.log").string());
  else
    ERNSTFALL_CHECK(run.keeper->disarm(run.within(seconds(10))));
  return closed;
}

void retire_journal(RunContext& run) {
  if (run.journal->state().owes_nothing()) run.journal->retire();
}

}  // namespace ernstfall
