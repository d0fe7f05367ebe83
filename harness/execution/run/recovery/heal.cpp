// heal: undo from the journal, or from the cluster's state when there is no journal.
#include "harness/execution/run/recovery/heal.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "embedded/run.h"
#include "harness/execution/inject/cluster_lock.h"
#include "harness/execution/inject/injector.h"
#include "harness/execution/inject/reboot_lock.h"
#include "harness/execution/run/recovery/healing.h"
#include "harness/execution/run/run_folder.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/execution/run/traffic/traffic.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/http/engine.h"
#include "probes/service_folder.h"

namespace ernstfall {
namespace {

using nlohmann::json;
using std::chrono::minutes;

// All scaled by the cluster's time_scale.
constexpr Nanos kNodeBackMax = minutes(5);
constexpr Nanos kSweepMax = minutes(2);
constexpr Nanos kFilesRemovalMax = std::chrono::seconds(30);  // per location

struct Healer : Healing {
  // Performs and proves one undo; false when it is not proven.
  bool undo(const UndoEntry& entry, Journal& journal) {
    const Nanos at_most = nodes.cluster().scaled(kNodeBackMax);
    say(fmt::format("undoing {}; a node that does not answer is waited for, {} at most", entry.what,
                    format_duration(at_most)));
    (void)journal.record("undoing", {{"id", entry.id}, {"healed_by", options.by}});
    const auto seen = carry_out_undo(executor, entry, Deadline::after(at_most), stop,
                                     [this](std::string_view text) { done(std::string(text)); });
    if (seen) return true;
    (void)journal.record("dirty", {{"id", entry.id}, {"why", to_string(seen.error())}});
    problem(entry.what + ": " + to_string(seen.error()));
    return false;
  }

  // Removes what the run wrote to volumes and the service. Each removal has its own deadline, and
  // is tried even if the others fail.
  void remove_files(const JournalState& state, Journal& journal) {
    const auto& service = nodes.cluster().service;
    if (!service && state.canary_paths.empty()) return;
    bool all = true;
    const auto note = [&](const std::string& what, const Status& removed) {
      all = all && removed;
      if (removed)
        done(what + " removed");
      else
        problem(what + " cannot be removed: " + to_string(removed.error()));
    };
    const auto deadline = [this] {
      return Deadline::after(nodes.cluster().scaled(kFilesRemovalMax));
    };
    say("removing the run's files");
    for (const std::string& path : state.canary_paths)
      note("the block canary's folder below " + path,
           remove_canary(canary_nodes(nodes), {path, state.run_id}, deadline(), stop));
    if (service)
      note("the run's files at the service", [&]() -> Status {
        ERNSTFALL_TRY(const auto http, nodes.world().http(RunClock{}));
        return remove_service_folder(*http, *service, state.run_id, deadline(), stop, options.say);
      }());
    if (!all) return;
    if (const auto noted = journal.record("files-removed", {{"healed_by", options.by}}); !noted)
      problem(to_string(noted.error()));
  }

  void give_locks_back(const JournalState& state, Journal& journal) {
    ClusterLock(nodes, state.lock_owner).release();
    if (state.reboots_locked)
      if (const Status back = RebootLock(nodes, state.lock_owner).release(stop); !back)
        say("kured's lock is not given back, and runs out: " + to_string(back.error()));
    (void)journal.record("lock-released", json{{"healed_by", options.by}});
  }

  // Undoes every fault whose dead-man files are on the node, whoever left them. Marks without such files
  // (nft tables, tc filters, links, units, files) are removed by name. Idempotent.
  void sweep(const std::string& node) {
    const Deadline deadline = Deadline::after(nodes.cluster().scaled(kSweepMax));
    const auto swept =
        exec_script(*nodes.remote(node), embedded::recovery_sweep_sh, {}, deadline, stop);
    if (!swept) return problem(node + ": " + to_string(swept.error()));
    if (!swept->ok()) return problem(node + ": the marks cannot be swept: " + swept->summary());
    for (const std::string& line : split(swept->out, '\n')) {
      if (line.starts_with("done ")) done(node + ": " + line.substr(5));
      if (line.starts_with("problem ")) problem(node + ": " + line.substr(8));
    }
  }

  Executor executor{nodes};
};

// A harness that died after its last undo has not seen the cluster recover.
bool needs_aftercare(const JournalState& state) {
  return state.has_open_undo() || (!state.lock_owner.empty() && !state.undos.empty());
}

// Once every node answers and none has a mark, the faults of an older run are proven undone. Only
// `heal RUN` can prove its other undos.
Status close_faults(const std::filesystem::path& run, HealReport& report) {
  ERNSTFALL_TRY(const auto lock, FileLock::try_lock(run_lock_path(run)));
  if (!lock) return fail(Errc::refused, "somebody is at work on this run");
  ERNSTFALL_TRY(const JournalState state, read_journal(run));
  ERNSTFALL_TRY(Journal journal, Journal::open(run));
  std::vector<std::string> closed;
  std::vector<std::string> left;
  for (const UndoEntry& entry : state.undos) {
    if (entry.clean) continue;
    if (entry.stage != UndoEntry::Stage::fault) {
      left.push_back(entry.stage == UndoEntry::Stage::restore
                         ? "its failback"
                         : "that the cluster is as it was before it");
      continue;
    }
    ERNSTFALL_CHECK(journal.record("clean", {{"id", entry.id}, {"healed_by", "heal --cluster"}}));
    closed.push_back(entry.what);
  }
  if (!closed.empty())
    report.done.push_back(
        fmt::format("{}: closed in its journal: {}", run.string(), join(closed, ", ")));
  if (!left.empty())
    report.problems.push_back(fmt::format("{}: this does not prove {}; first: ernstfall heal {}",
                                          run.string(), join(left, ", nor "),
                                          shell_quote_word(run.string())));
  return {};
}

Result<std::optional<FileLock>> lock_run(const std::filesystem::path& run_folder,
                                         const HealOptions& options, const std::stop_token& stop) {
  bool said = false;
  while (true) {
    ERNSTFALL_TRY(std::optional<FileLock> lock, FileLock::try_lock(run_lock_path(run_folder)));
    if (lock || options.ignore_lock) return lock;
    if (!said) options.say("someone is working on this run; waiting for them");
    said = true;
    if (options.lock_deadline.expired())
      return fail_at(Errc::refused, run_folder.string(), "the run is still in progress");
    if (!sleep_until(options.lock_deadline.at_most(std::chrono::milliseconds(200)), stop))
      return fail_at(Errc::cancelled, run_folder.string(), "stopped while waiting for the lock");
  }
}

}  // namespace

Result<HealReport> heal_run(const std::filesystem::path& run_folder, const HealOptions& options,
                            const std::stop_token& stop) {
  ERNSTFALL_TRY(const auto lock, lock_run(run_folder, options, stop));
  ERNSTFALL_TRY(JournalState state, read_journal(run_folder));
  if (!state.has_open_undo() && !state.files_left && state.lock_owner.empty()) {
    HealReport report;
    report.was_clean = true;
    return report;
  }
  ERNSTFALL_TRY(const Cluster cluster, load_cluster(run_folder / "cluster.yaml"));
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, *options.world, Sudo::required));
  ERNSTFALL_TRY(Journal journal, Journal::open(run_folder));
  Healer healer{{*nodes, options, stop}};

  std::reverse(state.undos.begin(), state.undos.end());
  for (const UndoEntry& entry : state.undos)
    if (!entry.clean && entry.stage == UndoEntry::Stage::fault && healer.undo(entry, journal))
      healer.mark_clean(entry, journal);
  if (needs_aftercare(state) && healer.report.clean())
    finish_recovery(healer, run_folder, state, journal);
  if (state.files_left) healer.remove_files(state, journal);
  if (!state.lock_owner.empty()) healer.give_locks_back(state, journal);
  ERNSTFALL_CHECK(journal.record("healed", {{"by", options.by},
                                            {"clean", healer.report.clean()},
                                            {"done", healer.report.done},
                                            {"problems", healer.report.problems}}));
  return healer.report;
}

Status heal_as_keeper(const std::filesystem::path& run_folder, const World& world, const Say& say) {
  say("no heartbeat from Ernstfall: healing");
  ERNSTFALL_TRY(
      const HealReport report,
      heal_run(run_folder, {.by = "keeper", .ignore_lock = true, .say = say, .world = &world}, {}));
  if (report.clean()) return {};
  return fail(Errc::refused, "{} problems remain", report.problems.size());
}

Result<HealReport> heal_cluster(const Cluster& cluster, const HealOptions& options,
                                const std::stop_token& stop) {
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, *options.world, Sudo::required));
  Healer healer{{*nodes, options, stop}};
  for (const Node& node : cluster.nodes) {
    Power* power = nodes->power(node.name);
    if (power == nullptr) continue;
    const Deadline deadline = Deadline::after(cluster.scaled(minutes(1)));
    const auto on = power->is_on(deadline, stop);
    if (!on) {
      healer.problem(node.name + ": " + to_string(on.error()));
      continue;
    }
    if (*on) continue;
    const Action action = SwitchPower{node.name, SwitchPower::Operation::on, {}};
    if (const auto status = healer.executor.perform(action, stop); !status) {
      healer.problem(to_string(status.error()));
      continue;
    }
    healer.done(describe(action));
    const auto back = healer.executor.observe(NodeIsBack{node.name, "", false},
                                              Deadline::after(cluster.scaled(kNodeBackMax)), stop);
    if (!back) healer.problem(to_string(back.error()));
  }
  // Leave a live harness's marks alone.
  ClusterLock lock(*nodes, lock_owner("heal"));
  if (const auto taken = lock.acquire(stop); !taken && taken.error().code != Errc::unreachable)
    return tl::unexpected(taken.error());
  for (const Node& node : cluster.nodes) healer.sweep(node.name);
  healer.report.was_clean = healer.report.done.empty() && healer.report.problems.empty();
  healer.wait_for_redundancy();
  const std::size_t done = healer.report.done.size();
  if (!options.runs_root.empty() && healer.report.clean())
    for (const auto& run : unhealed_runs(options.runs_root, cluster.name))
      if (const auto closed = close_faults(run, healer.report); !closed)
        healer.report.problems.push_back(run.string() + ": " + to_string(closed.error()));
  if (healer.report.done.size() > done || !healer.report.clean()) healer.report.was_clean = false;
  lock.release();
  return healer.report;
}

}  // namespace ernstfall
