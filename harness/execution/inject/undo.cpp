// undo: scripts wait for their node, and a power control is asked until the node is back.
#include "harness/execution/inject/undo.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/execution/inject/refused_login.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

constexpr Nanos kAskNodeAgain = std::chrono::seconds(1);
constexpr Nanos kAskPowerAgain = std::chrono::seconds(5);
// Providers lock out a client that keeps sending a refused password.
constexpr Nanos kAskPowerAfterRefusal = std::chrono::seconds(60);
constexpr Nanos kAskIfOnMax = std::chrono::seconds(30);   // scaled
constexpr Nanos kOverdueAfter = std::chrono::minutes(1);  // scaled

bool switches_on(const UndoEntry& entry) {
  return std::ranges::any_of(
      entry.undo, [](const Action& action) { return std::holds_alternative<SwitchPower>(action); });
}

bool uses_power_control(const UndoEntry& entry) {
  return switches_on(entry) || std::ranges::any_of(entry.undo, [](const Action& action) {
           return std::holds_alternative<ReviveAction>(action);
         });
}

Result<bool> is_on(const NodeSet& nodes, const std::string& node, const std::stop_token& stop) {
  Power* power = nodes.power(node);
  if (power == nullptr) return fail_at(Errc::unsupported, node, "this node has no power control");
  return power->is_on(Deadline::after(nodes.cluster().scaled(kAskIfOnMax)), stop);
}

class Undoing {
 public:
  Undoing(Executor& executor, const UndoEntry& entry, Deadline by, const UndoListener& listener)
      : executor_(executor), entry_(entry), by_(by), listener_(listener) {}

  Result<Text> go(const std::stop_token& stop) {
    // A node that merely fell silent may have been running all the time. After a power cut, that
    // would mean that another machine was switched.
    const std::vector<Observation> proof = entry_.confirmed && switches_on(entry_)
                                               ? entry_.undone
                                               : accepting_unchanged(entry_.undone);
    if (uses_power_control(entry_)) {
      ERNSTFALL_CHECK(power_on_until_seen(proof, stop));
    } else {
      ERNSTFALL_CHECK(perform(entry_.undo, stop));
      ERNSTFALL_CHECK(observe(proof, stop));
    }
    // Only now: until the effect is proven gone the dead-man stays as a second chance.
    ERNSTFALL_CHECK(perform(entry_.disarm, stop));
    ERNSTFALL_CHECK(observe(entry_.disarmed, stop));
    return seen_by_;
  }

 private:
  // The node's return is proof enough, even if a person had to press its button.
  Status power_on_until_seen(const std::vector<Observation>& proof, const std::stop_token& stop) {
    const Deadline overdue = Deadline::after(executor_.scaled(kOverdueAfter));
    Status switched = perform(entry_.undo, stop);
    if (!switched && switched.error().code == Errc::cancelled) return switched;
    Thread again([&](const std::stop_token& back) { keep_switching_on(switched, overdue, back); });
    const Status seen = observe(proof, stop);
    again.stop();
    return seen || switched ? seen : switched;
  }

  void keep_switching_on(Status& switched, Deadline overdue, const std::stop_token& stop) {
    bool has_said_so = false;
    while (true) {
      if (!switched && overdue.expired() && !std::exchange(has_said_so, true))
        listener_.overdue({Msg::end_not_switched_on, {entry_.node, to_string(switched.error())}});
      const bool was_refused = !switched && switched.error().code == Errc::auth;
      if (!sleep_until(Deadline::after(was_refused ? kAskPowerAfterRefusal : kAskPowerAgain), stop))
        return;
      // A late order, or the cluster's fencing, may have switched the node off once more.
      const bool may_be_off =
          switches_on(entry_) ? is_on(executor_.nodes(), entry_.node, stop) != true : !switched;
      const Status now = may_be_off ? perform(entry_.undo, stop) : Status();
      if (!now && now.error().code == Errc::cancelled) return;
      switched = now;
    }
  }

  // The cluster may have powered the node off in response to the fault: a script waits until it is
  // back.
  Result<std::string> perform_one(const Action& action, const std::stop_token& stop) {
    RefusedLogin refusal(executor_.scaled(RefusedLogin::kOnlyRootMax));
    while (true) {
      auto said = executor_.perform(action, stop);
      if (said) return said;
      const bool is_refused = said.error().code == Errc::auth;
      const bool away = is_refused ? refusal.may_pass() : is_missed_answer(said.error());
      if (!away || !std::holds_alternative<ScriptAction>(action) || by_.expired()) return said;
      if (!sleep_until(by_.at_most(is_refused ? RefusedLogin::kPeriod : kAskNodeAgain), stop))
        return said;
    }
  }

  Status perform(const std::vector<Action>& actions, const std::stop_token& stop) {
    for (const Action& action : actions) {
      ERNSTFALL_TRY(const std::string said, perform_one(action, stop));
      say_done(describe(action) + (said.empty() ? "" : ": " + said));
    }
    return {};
  }

  Status observe(const std::vector<Observation>& observations, const std::stop_token& stop) {
    for (const Observation& observation : observations) {
      ERNSTFALL_TRY(const Text seen, executor_.observe(observation, by_, stop));
      say_done("seen: " + seen.english());
      seen_by_ = clauses(seen_by_, seen);
    }
    return {};
  }

  void say_done(const std::string& text) {
    const std::lock_guard lock(mutex_);
    listener_.done(text);
  }

  Executor& executor_;
  const UndoEntry& entry_;
  const Deadline by_;
  const UndoListener& listener_;
  Mutex mutex_;
  Text seen_by_;
};

}  // namespace

UndoEntry undo_of(int id, const FaultPlan& plan) {
  UndoEntry entry;
  entry.id = id;
  entry.what = plan.fault + " on " + plan.node;
  entry.node = plan.node;
  entry.undo = plan.undo;
  entry.undone = plan.undone;
  entry.disarm = plan.disarm;
  entry.disarmed = plan.disarmed;
  return entry;
}

Result<Text> carry_out_undo(Executor& executor, const UndoEntry& entry, Deadline undone_by,
                            const std::stop_token& stop, const UndoListener& listener) {
  return Undoing(executor, entry, undone_by, listener).go(stop);
}

nlohmann::json clean_record(const NodeSet& nodes, const UndoEntry& entry, const Text& seen) {
  nlohmann::json record{{"id", entry.id}, {"by", seen.english()}};
  const Power* power = nodes.power(entry.node);
  if (switches_on(entry) && power != nullptr &&
      (seen.id == Msg::rec_never_down || power->has_unanswered_order()))
    record["watched_until_s"] = unix_now_s() + kLateOrderMax / std::chrono::seconds(1);
  return record;
}

bool has_gone_off(const NodeSet& nodes, const UndoEntry& entry, const std::stop_token& stop) {
  if (entry.watched_until_s == 0) return false;
  if (const auto has_power = is_on(nodes, entry.node, stop)) return !*has_power;
  // The power control may fail for longer than the watch lasts, so the node's silence counts too.
  const Deadline deadline = Deadline::after(nodes.cluster().scaled(kAskIfOnMax));
  return !Executor(nodes).boot_id(entry.node, deadline, stop) && !stop.stop_requested();
}

void keep_nodes_on(const NodeSet& nodes, std::vector<UndoEntry> undos,
                   const std::stop_token& stop) {
  std::erase_if(undos, [](const UndoEntry& entry) {
    return !uses_power_control(entry) || (entry.clean && entry.watched_until_s == 0);
  });
  Executor executor(nodes);
  while (!undos.empty() && sleep_until(Deadline::after(2 * kAskPowerAgain), stop))
    for (const UndoEntry& entry : undos)
      if (is_on(nodes, entry.node, stop) == false)
        (void)executor.perform(SwitchPower{entry.node, SwitchPower::Operation::on, {}}, stop);
}

}  // namespace ernstfall
