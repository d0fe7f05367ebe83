// context: everything that the phases of one run share. Members are destroyed bottom up, so each may
// use those above it.
#pragma once

#include <atomic>

#include "harness/execution/inject/cluster_lock.h"
#include "harness/execution/inject/injector.h"
#include "harness/execution/inject/reboot_lock.h"
#include "harness/execution/load/user_files.h"
#include "harness/execution/run/preflight.h"
#include "harness/execution/run/protection/files_at_risk.h"
#include "harness/execution/run/recovery/order_watch.h"
#include "harness/execution/run/recovery/redundancy.h"
#include "harness/execution/run/recovery/service_care.h"
#include "harness/execution/run/run_folder.h"
#include "harness/execution/run/runner.h"
#include "harness/execution/run/traffic/traffic.h"
#include "harness/execution/run/watchers/clock.h"
#include "harness/execution/run/watchers/metric.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/parallel.h"

namespace ernstfall {

struct RunContext {
  NodeSet& nodes;
  const Scenario& scenario;
  const RunOptions& options;
  Progress& progress;
  const std::stop_token stop;  // the user's
  const PreflightResult plan;
  const Cluster& cluster = nodes.cluster();
  const Say say = [this](std::string_view text) { progress.note(text); };

  // Set by open_run().
  std::optional<FileLock> cluster_lock = {};  // against other runs from this machine
  std::optional<FileLock> run_lock = {};
  const RunClock clock = {};
  std::filesystem::path folder = {};
  std::optional<Journal> journal = {};
  std::unique_ptr<HistoryWriter> history = {};
  std::optional<LiveBoard> board = {};
  SourceId source = 0;

  // Set by prepare_run().
  std::optional<ClusterLock> nodes_lock = {};  // against runs from any machine
  std::optional<RebootLock> reboot_lock = {};
  std::unique_ptr<Keeper> keeper = {};
  Executor executor{nodes};
  NodeDeadMen dead_men{nodes, options.dead_man};
  std::optional<Injector> injector = {};
  Scenario fitted = scenario;  // with rates the service can sustain
  std::unique_ptr<Traffic> traffic = {};
  std::optional<ClockWatch> clocks = {};
  std::unique_ptr<MetricWatch> metric = {};
  std::atomic<bool> holds_faults = false;   // from the baseline's end until the last undo
  std::atomic<bool> has_lost_link = false;  // nothing answered this machine for a while
  Threads watchers = {};
  Threads streams = {};  // the watchers that keep a command running on a node
  CareSoFar care_so_far = {};
  std::optional<ServiceCare> care = {};

  // What has happened so far.
  TimeNs traffic_began_at = 0;
  TimeNs steady_at = 0;  // when the baseline ended
  std::atomic<int> next_fault_id = 0;
  std::atomic<int> next_aside_id = 1'000'000;  // of what only serves a fault
  std::atomic<int> next_step = 0;
  Mutex files_at_risk_mutex = {};
  std::map<std::string, ExposedFiles> files_at_risk = {};  // by node
  std::atomic<bool> touched = false;
  std::atomic<bool> has_cut_a_copy = false;
  std::atomic<bool> aborted = false;
  std::map<std::string, std::string> boots = {};  // by node, as last read; see note_boots()
  bool owes_failback = false;
  std::atomic<bool> runbook_begun = false;
  std::atomic<bool> runbook_failed = false;
  bool volume_is_dead = false;
  Redundancy redundancy = {};   // when the wait for it ended
  SteadyTime last_served = {};  // or last disturbed by us, if that was later
  std::atomic<bool> emergency = false;
  // From here on the phases only read, so a recovery may run beside them.
  std::atomic<bool> is_past_recovery = false;
  std::atomic<bool> has_new_cut = false;  // a late one, after which the service may need its repair
  Mutex healing_mutex = {};
  Mutex nodes_mutex = {};
  // Once for each fault that may restart it, and for a failure that is named already.
  std::multiset<std::string> excused_nodes = {};
  struct Return {
    std::string boot_id;
    TimeNs at = 0;
  };
  std::map<std::string, Return> returned_nodes = {};  // from a fault that has restarted them
  TimeNs nodes_seen_at = 0;
  Mutex unproven_mutex = {};
  std::vector<std::function<Status(Deadline)>> unproven =
      {};                     // each repeats an undo that has failed
  MountedVolume volume = {};  // only with a `household` or `capacity`

  std::optional<OrderWatch> order_watch = {};  // its thread uses all of the above

  ~RunContext() {
    progress.watch(nullptr);
    nodes.only_while([] { return true; });
  }

  std::string id() const { return folder.filename().string(); }
  bool stopped() const { return stop.stop_requested(); }
  // This process stood still for so long that it must leave the cluster to the keeper.
  bool is_taken_over() const { return keeper && keeper->has_taken_over(); }
  std::uint64_t undo_requests() const {
    return options.undo_requests ? options.undo_requests() : 0;
  }
  Deadline within(Nanos unscaled) const { return Deadline::after(cluster.scaled(unscaled)); }
  // Also true if no probe watches the service: there is nothing to wait for.
  bool service_stable() const;
  bool wait_until_stable(Deadline deadline, const std::stop_token& end) const;

  void event(std::string_view kind, const nlohmann::json& fields = nlohmann::json::object());
  // These report to the user and the history.
  void phase(std::string_view name, const std::string& text);
  void abort(const Text& why);
  void set_emergency(const Text& why);  // empty: users are served
  void report_residue(const StateDifference& difference);
  StepReport step_report(std::string_view kind);  // records steps as events of `kind`
};

// How often a waiting phase looks at the board.
inline constexpr Nanos kLookPeriod = std::chrono::milliseconds(100);
// How long a cut waits for an acknowledgement, so that it comes right after one.
inline constexpr Nanos kAcknowledgementMax = std::chrono::seconds(3);
inline constexpr Nanos kAuditMax = std::chrono::minutes(3);  // scaled

}  // namespace ernstfall
