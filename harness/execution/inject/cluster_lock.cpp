// cluster_lock: node queries and the heartbeat.
#include "harness/execution/inject/cluster_lock.h"

#include <unistd.h>

#include "embedded/inject.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/threads.h"

namespace ernstfall {
namespace {

constexpr Nanos kLockFor = std::chrono::seconds(120);
constexpr Nanos kPutOffEvery = std::chrono::seconds(30);
constexpr Nanos kAskLockMax = std::chrono::seconds(15);  // scaled
constexpr Nanos kGiveBackMax = std::chrono::seconds(5);  // scaled
constexpr Nanos kBetweenAttempts = std::chrono::milliseconds(500);

}  // namespace

std::string lock_owner(const std::string& run_id) {
  std::array<char, 256> host{};
  if (::gethostname(host.data(), host.size() - 1) != 0) host[0] = '\0';
  return fmt::format("{} on {} (pid {})", run_id, host.data(), ::getpid());
}

Status ClusterLock::ask(const std::string& node, const std::string& what,
                        const std::stop_token& stop) {
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(kLockFor).count();
  ERNSTFALL_TRY(const ExecResult result,
                exec_script(*nodes_.remote(node), embedded::cluster_lock_sh,
                            {what, owner_, std::to_string(seconds)},
                            Deadline::after(nodes_.cluster().scaled(kAskLockMax)), stop));
  if (result.ok()) return {};
  return fail_at(result.exit_code == 3 ? Errc::refused : Errc::protocol, node,
                 "lock of the cluster: {}", result.summary());
}

std::map<std::string, Status> ClusterLock::ask_all(const std::string& what,
                                                   std::span<const Node> nodes,
                                                   const std::stop_token& stop) {
  std::map<std::string, Status> answers;
  Mutex mutex;
  in_parallel(nodes, [&](const Node& node) {
    auto answer = ask(node.name, what, stop);
    const std::lock_guard lock(mutex);
    answers.emplace(node.name, std::move(answer));
  });
  return answers;
}

Status ClusterLock::acquire(const std::stop_token& stop) {
  // If two harnesses race, the one that locks the first responding node gets the rest.
  std::span<const Node> rest(nodes_.cluster().nodes);
  Status first = fail(Errc::unreachable, "no node could be asked for the lock of the cluster");
  const SteadyTime asked_at = steady_now();
  while (!rest.empty() && !first) {
    first = ask(rest.front().name, "take", stop);
    if (!first && first.error().code == Errc::refused) {
      release();
      return first;
    }
    rest = rest.subspan(1);
  }
  if (!first) return first;
  for (auto& [node, taken] : ask_all("take", rest, stop)) {
    if (taken || taken.error().code != Errc::refused) continue;
    release();
    return taken;
  }
  take_answers({{"", first}}, asked_at);
  heartbeat_ = Thread([this](const std::stop_token& end) {
    while (sleep_until(Deadline::after(kPutOffEvery), end)) put_off(end);
  });
  return {};
}

void ClusterLock::take_answers(const std::map<std::string, Status>& answers, SteadyTime asked_at) {
  const std::lock_guard lock(mutex_);
  for (const auto& [node, status] : answers) {
    if (status) granted_at_ = asked_at;
    if (!status && status.error().code == Errc::refused) lost_ = to_string(status.error());
  }
}

void ClusterLock::put_off(const std::stop_token& stop) {
  const SteadyTime asked_at = steady_now();
  take_answers(ask_all("put-off", nodes_.cluster().nodes, stop), asked_at);
}

Status ClusterLock::prove(const std::stop_token& stop) {
  const auto granted_lately = [this] {
    const std::lock_guard lock(mutex_);
    return granted_at_ && steady_now() - *granted_at_ < kLockFor / 2;
  };
  if (!granted_lately()) put_off(stop);
  if (const std::string why = lost(); !why.empty()) return fail(Errc::refused, "{}", why);
  if (granted_lately()) return {};
  return fail(Errc::unreachable, "no node confirms that the cluster is still locked for this run");
}

std::string ClusterLock::release() {
  heartbeat_ = {};
  const Deadline deadline = Deadline::after(nodes_.cluster().scaled(kGiveBackMax));
  std::vector<Node> locked = nodes_.cluster().nodes;
  std::map<std::string, std::string> left;
  while (true) {
    const std::map<std::string, Status> answers = ask_all("release", locked, {});
    std::erase_if(locked, [&](const Node& node) {
      const Status& answer = answers.at(node.name);
      left.erase(node.name);
      if (!answer) left[node.name] = to_string(answer.error());
      // A silent node would only time out again.
      return answer || answer.error().code == Errc::timeout;
    });
    if (locked.empty() || deadline.expired()) break;
    sleep_until(deadline.at_most(kBetweenAttempts), {});
  }
  std::vector<std::string> reasons;
  for (const auto& [node, why] : left) reasons.push_back(why);
  return join(reasons, "; ");
}

std::string ClusterLock::lost() const {
  const std::lock_guard lock(mutex_);
  return lost_;
}

}  // namespace ernstfall
