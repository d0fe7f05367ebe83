// setup: opens, locks and arms a run, in the one order that leaves nothing behind after a crash.
#include "harness/execution/path/forecast.h"
#include "harness/execution/run/guards/in_progress.h"
#include "harness/execution/run/phases.h"
#include "harness/execution/run/state/volumes.h"
#include "harness/execution/run/traffic/rate_calibration.h"
#include "harness/execution/run/watchers/alarm.h"
#include "harness/execution/run/watchers/bans.h"
#include "harness/execution/run/watchers/journal.h"
#include "harness/execution/run/watchers/kubernetes.h"
#include "harness/execution/run/watchers/mounts.h"
#include "harness/execution/run/watchers/power.h"
#include "harness/execution/run/watchers/waiting.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

using std::chrono::seconds;

// With `restarts`, also blocks kured's node restarts.
Status lock_nodes(RunContext& run, bool restarts) {
  const std::string owner = lock_owner(run.id());
  ERNSTFALL_CHECK(
      run.journal->record(Record::lock_planned, {{"owner", owner}, {"reboots", restarts}}));
  run.nodes_lock.emplace(run.nodes, owner);
  Status locked = run.nodes_lock->acquire(run.stop);
  if (!locked && locked.error().code == Errc::refused) locked.error().code = Errc::busy;
  if (!locked || !restarts) return locked;
  run.reboot_lock.emplace(run.nodes, owner);
  const Status held = run.reboot_lock->acquire(run.stop);
  if (held) return {};
  if (held.error().code == Errc::refused)
    return fail(Errc::unreachable, "{}: try again when it is back", held.error().what);
  run.progress.warn("kured's lock cannot be taken, a node may restart meanwhile: " +
                    to_string(held.error()));
  return {};
}

// A new watcher is a file in watchers/ and a line here. Each writes into the history by itself.
Status start_watchers(RunContext& run, const std::set<std::string>& kubernetes) {
  const Cluster& cluster = run.cluster;
  LiveBoard& board = *run.board;
  run.clocks.emplace(run.nodes, board, run.source);
  ERNSTFALL_CHECK(watch_power(run.watchers, run.nodes, board, run.source));
  run.clocks->ask_all("the run begins", run.within(seconds(10)), run.stop);
  for (const std::string& node : journal_nodes(cluster, run.scenario))
    ERNSTFALL_CHECK(
        watch_journal(run.streams, run.nodes, board, node, kubernetes.contains(node), run.stop));
  ERNSTFALL_CHECK(watch_kubernetes(run.streams, run.nodes, board, kubernetes));
  ERNSTFALL_CHECK(watch_mounts(run.streams, run.nodes, board));
  if (!run.plan.path.kubernetes.empty())
    run.streams.start([&run, &board](const std::stop_token& stop) {
      tell_what_users_wait_for(board, run.plan.path, run.say, stop);
    });
  if (cluster.has_web_service())
    run.watchers.start([&run](const std::stop_token& stop) { watch_for_bans(run, stop); });
  if (const auto& metric = run.scenario.stop_when.metric) {
    ERNSTFALL_TRY(run.metric, MetricWatch::start(run.nodes.world(), *cluster.prometheus, *metric,
                                                 board, run.source, run.progress, seconds(1),
                                                 cluster.scaled(kAskPrometheusMax)));
  }
  if (const auto alarm = cluster.where_alarms_arrive()) {
    ERNSTFALL_TRY(auto engine, run.nodes.world().http(run.clock));
    run.watchers.start([&, alarm, http = std::move(engine)](const std::stop_token& stop) {
      watch_alarms(*http, *alarm, board, run.source, seconds(1), cluster.scaled(kAskAlarmsMax),
                   stop);
    });
  }
  return {};
}

// A run that writes nothing otherwise does so only if its fault is one that breaks uploads.
bool tries_uploads(const RunContext& run) {
  if (!run.cluster.has_web_service())
    return run.cluster.service.has_value();  // a client has no health page
  if (run.cluster.service->user.empty()) return false;
  return run.scenario.writes_to_service() || run.scenario.has_user_load() ||
         contains(run.scenario.probes, &ProbeSpec::probe, kWebdavWrite.name) ||
         std::ranges::any_of(run.scenario.faults, [](const FaultStep& step) {
           return find_fault(step.fault)
               ->traits.has_any({FaultTrait::volume_full, FaultTrait::disk_fails});
         });
}

// Only what works now is demanded afterwards.
Status note_what_works(RunContext& run) {
  const ServiceProof works =
      run.scenario.may_disturb()
          ? prove_service(run.nodes, run.id(), {run.cluster.has_web_service(), tries_uploads(run)},
                          run.stop)
          : ServiceProof();
  if (run.cluster.service && run.scenario.may_disturb() && !works.health && !works.uploads &&
      !run.stopped())
    run.progress.warn("`service.health` fails already, so this run cannot repair the service");
  if (works.health || works.uploads)
    if (const auto product = ask_product(run.nodes, run.stop); !product.empty())
      run.event(kinds::kProduct, product);
  ERNSTFALL_CHECK(run.journal->record(Record::service_answered,
                                      {{"health", works.health}, {"uploads", works.uploads}}));
  run.care.emplace(
      run.nodes, *run.journal, run.journal->state(), run.cluster.scaled(run.scenario.settle_max),
      ServiceCare::Helpers{run.step_report(kinds::kOperatorRepair), run.say, run.options.advise},
      run.care_so_far);
  run.care->on_turned_away([&run](const Sight& here) { record_turned_away(run, here); });
  return {};
}

Status start_traffic(RunContext& run) {
  ERNSTFALL_TRY(const bool watches_logins, can_watch_logins(run));
  if (may_leave_files(run))
    ERNSTFALL_CHECK(
        run.journal->record(Record::files_planned, {{"canary_paths", canary_paths(run.scenario)}}));
  ERNSTFALL_TRY(run.fitted, fit_rates(run.nodes, run.scenario, run.id(), *run.board, run.source,
                                      run.stop, run.say));
  if (watches_logins) run.fitted.probes.push_back(login_probe(run));
  ERNSTFALL_TRY(run.traffic,
                Traffic::start(run.nodes, run.fitted, run.id(), *run.board, run.stop, run.say));
  run.traffic_began_at = run.clock.now();
  run.progress.watch(&*run.board);
  return {};
}

}  // namespace

// A service without a login may know no WebDAV, and would turn down the removal for half a minute.
bool may_leave_files(const RunContext& run) {
  const bool can_store = !run.cluster.service || run.cluster.service->can_store();
  return !run.scenario.loads.empty() || run.scenario.has_user_load() || tries_uploads(run) ||
         std::ranges::any_of(run.scenario.probes, [can_store](const ProbeSpec& spec) {
           const ProbeType* type = find_probe(spec.probe);
           return can_store || type == nullptr || type->needs_login;
         });
}

bool cuts_power_on_copy(const RunContext& run, const FaultStep& step) {
  return rehearses(step) && !is_upgrade_trial(run.scenario) && run.scenario.writes_to_service() &&
         (run.options.is_unattended || run.options.cuts_power_on_copy);
}

Status open_run(RunContext& run) {
  ERNSTFALL_TRY(const std::filesystem::path lock_path, cluster_lock_path(run.cluster));
  ERNSTFALL_TRY(run.cluster_lock, FileLock::try_lock(lock_path));
  if (!run.cluster_lock) {
    ERNSTFALL_CHECK(check_nobody_runs(run.cluster));
    return fail(Errc::busy, "{} on cluster {}", kAnotherRun, run.cluster.name);
  }
  ERNSTFALL_TRY(run.folder, create_run_folder(run.options.runs_root, run.cluster, run.scenario,
                                              run.options.seed, run.clock));
  ERNSTFALL_CHECK(note_run(*run.cluster_lock, run.folder));
  ERNSTFALL_TRY(run.run_lock, FileLock::try_lock(run_lock_path(run.folder)));
  ERNSTFALL_TRY(run.journal, Journal::open(run.folder));
  std::error_code no_path;
  ERNSTFALL_CHECK(run.journal->record(
      Record::run_begin,
      {{"run_id", run.id()},
       {"cluster", run.cluster.name},
       {"language", language_code(run.options.language)},
       {"cluster_file", std::filesystem::absolute(run.cluster.source, no_path).string()}}));
  ERNSTFALL_CHECK(run.journal->record(
      Record::initial_state,
      {{"state", state_to_json(run.plan.state).dump()}, {"found", run.plan.found}}));
  ERNSTFALL_CHECK(
      write_file_atomic(run.folder / kInventoryFile, inventory_text(run.plan.inventory)));
  ERNSTFALL_TRY(run.history, HistoryWriter::create(run.folder / "history", run.id(), run.clock));
  run.board.emplace(*run.history);
  if (run.scenario.stop_when.service_error_rate)
    run.board->keep_answers(run.scenario.stop_when.service_error_rate->over);
  ERNSTFALL_TRY(run.source, run.board->define_source({0, "run", "run", "", 0, 0}));
  return {};
}

Status prepare_run(RunContext& run) {
  const std::set<std::string> kubernetes = run.plan.kubernetes_nodes();
  ERNSTFALL_CHECK(lock_nodes(run, !kubernetes.empty()));
  // This takes a write, and preflight only reads.
  ERNSTFALL_CHECK(check_volumes(run.nodes, run.stop));
  run.event(kinds::kVersions, run.plan.versions);
  run.event(kinds::kPrice, price_to_json(run.plan.price));
  run.event(kinds::kSettings, run.plan.settings);
  if (const Survival& survival = run.plan.survival; run.scenario.expect.survives != Survives::no)
    run.event(kinds::kSurvival,
              put_message("means", survival.means, {{"expected", survival.is_expected}}));
  if (const UserPath& path = run.plan.path; !path.kubernetes.empty())
    run.event(kinds::kPath,
              OrderedJson{{"hops", json_of(path.hops)},
                          {"failover", json_of(forecast_failover(path, run.cluster))}});
  else if (!path.unread.empty())
    run.progress.warn("the user's path through Kubernetes is unknown: " + path.unread.front());
  // From here on faults are undone even if this process dies.
  ERNSTFALL_TRY(run.keeper, run.nodes.world().keeper(run.options.program, run.folder,
                                                     run.options.dead_man, run.cluster.time_scale));
  run.injector.emplace(run.executor, *run.journal, *run.board, run.source, *run.keeper,
                       run.dead_men);
  const auto is_in_charge = [&run] { return !run.is_taken_over(); };
  run.nodes.only_while(is_in_charge);
  run.journal->only_while(is_in_charge);
  const auto overdue = [&run](const Text& why) {
    run.progress.warn(why.english() + "; trying again");
    if (users_are_cut_off(run.nodes, run.journal->state(), {}))
      raise_emergency(*run.journal, run.options.on_emergency, why);
  };
  run.injector->tell_of_undos({.waits = run.say,
                               .overdue = overdue,
                               .is_back = std::bind_front(end_excuse, std::ref(run))});
  ERNSTFALL_CHECK(prepare_order_watch(run));
  ERNSTFALL_CHECK(start_watchers(run, kubernetes));
  ERNSTFALL_CHECK(start_traffic(run));
  return note_what_works(run);
}

void abandon_run(RunContext& run, const Error& why) {
  if (run.reboot_lock) (void)run.reboot_lock->release({});
  if (run.nodes_lock) run.nodes_lock->release();
  run.journal->note(Record::lock_released);
  run.journal->note(Record::run_end, {{"why", to_string(why)}});
  retire_journal(run);
}

}  // namespace ernstfall
