// night_look: asks again before it reports an outage, because one failed request wakes nobody.
#include "harness/commands/night/night_look.h"

#include "harness/commands/check/check_until_fit.h"
#include "harness/commands/output.h"
#include "harness/execution/facts/try_an_upload.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/guards/in_progress.h"
#include "harness/execution/run/run_folder.h"
#include "harness/execution/run/state/cluster_state.h"

namespace ernstfall {
namespace night_look {
namespace {

// Both scaled.
constexpr Nanos kAskMax = std::chrono::seconds(10);
constexpr Nanos kLookAgainAfter = std::chrono::seconds(10);
constexpr int kLooksAtAnOutage = 3;
constexpr Nanos kLockMargin = std::chrono::seconds(2);  // a node counts whole seconds

bool may_be_a_hiccup(const LintReport& report) {
  const Users state = report.situation.users.state;
  return state == Users::cut_off || state == Users::logins_fail;
}

// The lock of a dead run expires within two minutes, so one that outlasts its time was renewed.
Result<LintReport> check_without_a_run(const Cluster& cluster, const World& world,
                                       const std::stop_token& stop) {
  Result<LintReport> report = check_until_fit(cluster, {}, {}, stop, world);
  if (!report || !report->situation.lock) return report;
  sleep_until(Deadline::after(report->situation.lock->left + kLockMargin), stop);
  report = check_until_fit(cluster, {}, {}, stop, world);
  if (!report || !report->situation.lock) return report;
  return tl::unexpected(run_from_elsewhere(cluster.name, report->situation.lock->owner));
}

bool is_turned_away(const UsersState& users) {
  return users.reason == UsersReason::login_refused || users.reason == UsersReason::turned_away ||
         users.reason == UsersReason::maybe_locked_out;
}

bool refuses_us(const NodeFacts& node) {
  return !node.whole &&
         (node.whole.error().code == Errc::auth || node.whole.error().code == Errc::host_key);
}

}  // namespace
}  // namespace night_look

bool is_under_test(const Cluster& cluster) {
  const auto lock = cluster_lock_path(cluster).and_then(FileLock::try_lock);
  return lock && !*lock;
}

Result<LintReport> look_at_cluster(NightReport& night, const Cluster& cluster, const World& world,
                                   const std::stop_token& stop) {
  auto report = night_look::check_without_a_run(cluster, world, stop);
  for (int looks = 1;
       looks < night_look::kLooksAtAnOutage && report && night_look::may_be_a_hiccup(*report) &&
       sleep_until(Deadline::after(cluster.scaled(night_look::kLookAgainAfter)), stop);
       ++looks)
    report = night_look::check_without_a_run(cluster, world, stop);
  if (stop.stop_requested()) report = fail(Errc::cancelled, "stopped");
  warn_on(report);
  if (cluster.service) night.users.emplace();
  night.first_aid = {};
  if (!report) return report;
  const Situation& now = report->situation;
  if (cluster.service) night.users = now.users;
  if (now.users.state == Users::cut_off) night.first_aid = now.to_do();
  if (now.users.state == Users::served && check_window_now(cluster))
    if (UsersState uploads = try_an_upload(cluster, world, stop);
        uploads.are_harmed() && !stop.stop_requested())
      night.users = std::move(uploads);
  return report;
}

NotRun why_not_begun(const Error& error) {
  switch (error.code) {
    case Errc::busy:
      return NotRun::busy;
    case Errc::postponed:
      return NotRun::postponed;
    case Errc::cancelled:
      return NotRun::stopped;
    case Errc::unreachable:
    case Errc::timeout:
    case Errc::auth:
    case Errc::host_key:
      return NotRun::unwell;
    case Errc::usage:
    case Errc::refused:
    case Errc::unsupported:
      return NotRun::not_possible;
    case Errc::io:
    case Errc::corrupt:
    case Errc::protocol:
    case Errc::internal:
      break;
  }
  return NotRun::not_begun;
}

NotRun whose_trouble(const NightReport& night, const std::optional<UsersState>& seen_by_run,
                     const Cluster& cluster, const World& world, const std::stop_token& stop) {
  if (night.are_users_harmed()) return NotRun::unwell;
  // The trouble may be over by now.
  const UsersState seen = seen_by_run.value_or(night.users.value_or(UsersState()));
  if (seen.state == Users::only_this_machine || night_look::is_turned_away(seen))
    return NotRun::locked_out;
  const auto nodes = NodeSet::open(cluster, world);
  if (!nodes) return NotRun::unwell;
  const ClusterFacts now = observe_cluster(
      **nodes, StateDepth::health, Deadline::after(cluster.scaled(night_look::kAskMax)), stop);
  if (std::ranges::any_of(now.nodes, night_look::refuses_us)) return NotRun::locked_out;
  // If no node answers, the network may be down, which says nothing about the cluster.
  // After a stop, none was waited for.
  const bool was_alone =
      (!stop.stop_requested() && now.unreachable().size() == cluster.nodes.size()) ||
      seen.reason == UsersReason::nobody_answers || seen.reason == UsersReason::link_was_down;
  return was_alone ? NotRun::unreachable : NotRun::unwell;
}

}  // namespace ernstfall
