// finish: what follows the last fault: waits for the recovery, returns the cluster to its starting
// state, proves that, and collects the evidence.
#include "harness/core/parallel.h"
#include "harness/history/kinds.h"
#include "harness/lang/messages.h"
#include "harness/run/phases.h"
#include "harness/run/volumes.h"

namespace ernstfall {
namespace {

using nlohmann::json;
using std::chrono::minutes;
using std::chrono::seconds;

constexpr Nanos kStartStateMax = minutes(3);        // scaled
constexpr Nanos kAuditMax = minutes(3);             // scaled
constexpr Nanos kStableAfterStopMax = seconds(10);  // scaled
constexpr Nanos kCollectMax = seconds(30);          // scaled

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
    std::string missing;
    for (const auto& [file, argv] : kLogs) {
      const auto result = nodes.remote(node.name)->exec({argv, {}, 4U << 20U}, deadline, stop);
      if (!result || !result->ok())
        missing += file + ": " + (result ? result->summary() : to_string(result.error())) + "\n";
      else if (const auto written = write_file_atomic(folder / file, result->out); !written)
        missing += file + ": " + to_string(written.error()) + "\n";
    }
    if (!missing.empty()) (void)write_file_atomic(folder / "missing.txt", missing);
  });
}

}  // namespace

// Ends at redundancy restored, not at the first success.
void settle(RunContext& run) {
  run.phase("settle", "until the service is stable and every replica has the data");
  const Deadline deadline = run.within(run.scenario.settle_max);
  // A service that never failed has only been seen stable under the fault. Watch it for the same time
  // without the fault.
  const Deadline seen =
      deadline.at_most(run.touched && !run.scenario.probes.empty() ? run.scenario.stable : Nanos());
  const std::stop_token& stop = run.touched ? std::stop_token{} : run.stop;
  const std::string trouble = wait_until_redundant(run.nodes, deadline, stop);
  if (trouble.empty())
    run.event(kinds::kRedundancy);
  else
    run.abort(Text(Msg::rec_redundancy_late, {trouble}));
  VolumeWatch volumes(run.nodes);
  // A stopped run waits only briefly, but a quick recovery still counts.
  const Deadline patience = deadline.at_most(run.cluster.scaled(kStableAfterStopMax));
  while (!run.service_stable() || (!seen.expired() && !run.stopped())) {
    if (deadline.expired()) return run.abort(Text(Msg::rec_not_stable_again));
    if (run.stopped() && patience.expired()) return;
    if (const std::string dead = volumes.given_up(); !dead.empty())
      return run.abort(Text(Msg::rec_volume_gave_up, {dead}));
    if (!sleep_until(deadline.at_most(kLookPeriod), stop)) return;
  }
}

// Not stoppable: a cluster left on its standby node is not where it started.
bool restore(RunContext& run) {
  if (!run.runbook_begun) return true;
  run.phase("restore", "the runbook's way back");
  // Never resumed: writes would only interfere with the rollback.
  run.traffic->pause_canary();
  if (const auto audit = run.traffic->audit_canary(run.within(kAuditMax), {}); !audit)
    run.progress.warn("audit of the block canary: " + to_string(audit.error()));
  if (!follow_runbook(run, run.plan.restore_steps, kinds::kOperatorRestore, {})) {
    (void)run.injector->mark_dirty(kRunbookUndoId, "a step of the way back failed");
    return false;
  }
  (void)run.injector->mark_clean(kRunbookUndoId);
  const Deadline deadline = run.within(minutes(2));
  (void)wait_until_redundant(run.nodes, deadline, {});
  run.wait_until_stable(deadline, {});
  return true;
}

void verify(RunContext& run) {
  if (!run.touched) return;
  run.phase("verify", "comparing every node with its state before the run");
  const std::vector<StateDifference> differences = wait_until_same(
      run.nodes, state_to_json(run.plan.state), run.within(kStartStateMax), {}, run.say);
  if (differences.empty()) return run.progress.note("every node is as it was before the run");
  std::vector<std::string> lines;
  for (const StateDifference& difference : differences) {
    lines.push_back(difference.text());
    run.report_residue(difference);
  }
  // Journalled as an undo of its own that is not clean: the run is dirty until `heal` finds no
  // difference any more.
  UndoEntry residue;
  residue.id = kResidueUndoId;
  residue.stage = UndoEntry::Stage::residue;
  residue.what = "residue";
  (void)run.injector->plan_undo(residue);
  (void)run.injector->mark_dirty(residue.id, join(lines, "; "));
}

void collect(RunContext& run) {
  run.phase("collect", "reading every recorded write back");
  run.traffic->stop_load();
  if (const auto audit = run.traffic->audit(run.within(kAuditMax), run.stop, run.say); !audit)
    run.progress.warn("audit: " + to_string(audit.error()));
  run.clocks->ask_all("the run ends", run.within(seconds(10)), run.stop);
  run.event(kinds::kWatchEnded);
  run.traffic->stop_probes();
  run.streams.stop();
  run.progress.watch(nullptr);
  const std::jthread logs(
      [&run] { collect_logs(run.nodes, run.folder, run.within(kCollectMax), run.stop); });
  // Files cannot be removed from a dead volume: try once, leave the rest to heal.
  const Nanos cleanup_max = run.volume_is_dead ? Nanos(seconds(1)) : kCollectMax;
  const auto removed = run.traffic->cleanup(run.within(cleanup_max));
  if (removed)
    (void)run.journal->record("files-removed", json::object());
  else
    run.progress.warn("the run's files are still there: " + to_string(removed.error()));
}

Status close_run(RunContext& run) {
  // Everything that writes into the history ends before it is closed.
  run.watchers.stop();
  run.metric.reset();
  run.clocks.reset();
  run.traffic.reset();
  if (const Status back = run.reboot_lock ? run.reboot_lock->release({}) : Status(); !back)
    run.progress.warn("kured's lock was not given back, and runs out: " + to_string(back.error()));
  if (const std::string left = run.nodes_lock->release(); !left.empty())
    run.progress.warn("the lock of the cluster was not given back everywhere, and runs out: " +
                      left);
  ERNSTFALL_CHECK(run.journal->record("lock-released", json::object()));
  ERNSTFALL_CHECK(run.board->close());
  ERNSTFALL_CHECK(run.journal->record("run-end", json::object()));
  return run.keeper->disarm(Deadline::after(std::chrono::seconds(10)));
}

}  // namespace ernstfall
