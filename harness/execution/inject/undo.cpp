// undo: scripts wait for their node, and a power control is asked until the node is back.
#include "harness/execution/inject/undo.h"

#include <algorithm>

#include "harness/execution/inject/refused_login.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

constexpr Nanos kAskNodeAgain = std::chrono::seconds(1);
constexpr Nanos kAskForOrderAgain = std::chrono::seconds(2);
constexpr Nanos kAskPowerAgain = std::chrono::seconds(5);
// Providers lock out a client that keeps sending a refused password.
constexpr Nanos kAskPowerAfterRefusal = std::chrono::seconds(60);
constexpr Nanos kAskIfOnMax = std::chrono::seconds(30);   // scaled
constexpr Nanos kOverdueAfter = std::chrono::minutes(1);  // scaled

bool uses_power_control(const UndoEntry& entry) {
  return entry.switches_on() || std::ranges::any_of(entry.undo, [](const Action& action) {
           return std::holds_alternative<ReviveAction>(action);
         });
}

class Undoing {
 public:
  Undoing(Executor& executor, const UndoEntry& entry, Deadline by, const UndoListener& listener)
      : executor_(executor), entry_(entry), by_(by), listener_(listener) {}

  Result<Undone> go(const std::stop_token& stop) {
    // A node that merely fell silent may have been running all the time. After a power cut, that
    // would mean that another machine was switched.
    const bool was_cut = entry_.confirmed && entry_.switches_on();
    const std::vector<Observation> proof =
        was_cut ? entry_.undone : accepting_unchanged(entry_.undone);
    orders_.has_cut = orders_.has_cut || was_cut;
    if (uses_power_control(entry_)) {
      ERNSTFALL_CHECK(let_orders_arrive(stop));
      ERNSTFALL_CHECK(power_on_until_seen(proof, stop));
    } else {
      ERNSTFALL_CHECK(perform(entry_.undo, stop));
      ERNSTFALL_CHECK(observe(proof, stop));
    }
    // Only now: until the effect is proven gone the dead-man stays as a second chance.
    ERNSTFALL_CHECK(perform(entry_.disarm, stop));
    ERNSTFALL_CHECK(observe(entry_.disarmed, stop));
    return Undone{seen_by_, is_same_boot_, watch(), boot_id_};
  }

 private:
  // Whatever protects the users stays until this undo has ended, so no order finds them exposed
  // within its time.
  Status let_orders_arrive(const std::stop_token& stop) {
    const Nanos left = std::min<Nanos>(std::chrono::seconds(orders_.due_s - unix_now_s()),
                                       executor_.scaled(kPowerOrderMax));
    if (orders_.open() == 0 || left <= Nanos()) return {};
    listener_.waits(fmt::format("the order to switch {} off may still arrive: waiting for up to {}",
                                entry_.node, format_roughly(left)));
    const Deadline due = Deadline::after(left);
    by_ = Deadline::at(by_.time() + left);
    poll_until(due, kAskForOrderAgain, stop, [&] {
      orders_.has_cut = orders_.has_cut || has_power(executor_.nodes(), entry_.node, stop) == false;
      return orders_.open() == 0;
    });
    if (!stop.stop_requested()) return {};
    return fail_at(Errc::cancelled, entry_.node, "stopped while an order to switch off was due");
  }

  // A power cycle that revives a node gives orders of its own.
  std::optional<OrdersAwaited> watch() {
    if (!uses_power_control(entry_)) return std::nullopt;
    orders_ = take_orders(executor_.nodes(), entry_.node, orders_);
    orders_.has_cut = orders_.has_cut || (entry_.switches_on() && !is_same_boot_);
    if (orders_.open() == 0) return std::nullopt;
    return OrdersAwaited{unix_now_s() + (kLateOrderMax / std::chrono::seconds(1)), orders_.open(),
                         boot_id_};
  }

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
      const bool may_be_off = entry_.switches_on()
                                  ? has_power(executor_.nodes(), entry_.node, stop) != true
                                  : !switched;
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
      ERNSTFALL_TRY(const Text seen, executor_.observe(observation, by_, stop, &boot_id_));
      if (const auto* back = std::get_if<NodeIsBack>(&observation))
        is_same_boot_ = back->boot_id_before == boot_id_;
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
  Deadline by_;
  const UndoListener& listener_;
  Mutex mutex_;
  Text seen_by_;
  PowerOrders orders_ = entry_.orders;
  std::string boot_id_;  // with which the node is back
  bool is_same_boot_ = false;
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

Result<Undone> carry_out_undo(Executor& executor, const UndoEntry& entry, Deadline undone_by,
                              const std::stop_token& stop, const UndoListener& listener) {
  return Undoing(executor, entry, undone_by, listener).go(stop);
}

PowerOrders take_orders(const NodeSet& nodes, const std::string& node, PowerOrders earlier) {
  Power* const power = nodes.power(node);
  const Power::Sent sent = power != nullptr ? power->take_sent() : Power::Sent();
  earlier.has_cut = earlier.has_cut || sent.has_cut;
  if (sent.orders == 0) return earlier;
  const Nanos left = sent.last_at + nodes.cluster().scaled(kPowerOrderMax) - steady_now();
  earlier.sent += sent.orders;
  earlier.due_s = unix_now_s() + std::chrono::ceil<std::chrono::seconds>(left).count();
  return earlier;
}

Result<bool> has_power(const NodeSet& nodes, const std::string& node, const std::stop_token& stop) {
  Power* power = nodes.power(node);
  if (power == nullptr) return fail_at(Errc::unsupported, node, "this node has no power control");
  return power->is_on(Deadline::after(nodes.cluster().scaled(kAskIfOnMax)), stop);
}

void keep_nodes_on(const NodeSet& nodes, std::vector<UndoEntry> undos,
                   const std::stop_token& stop) {
  std::erase_if(undos,
                [](const UndoEntry& entry) { return entry.clean || !uses_power_control(entry); });
  Executor executor(nodes);
  while (!undos.empty() && sleep_until(Deadline::after(2 * kAskPowerAgain), stop))
    for (const UndoEntry& entry : undos)
      if (has_power(nodes, entry.node, stop) == false)
        (void)executor.perform(SwitchPower{entry.node, SwitchPower::Operation::on, {}}, stop);
}

}  // namespace ernstfall
