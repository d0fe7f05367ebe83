// order_watch: asks the power control and the node, because a cut may be over between two looks.
#include "harness/execution/run/recovery/order_watch.h"

#include <nlohmann/json.hpp>

#include "embedded/run.h"
#include "harness/execution/faults/node_script.h"
#include "harness/execution/inject/undo.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace order_watch {
namespace {

constexpr Nanos kLookEvery = std::chrono::seconds(3);
constexpr Nanos kAskNodeMax = std::chrono::seconds(10);  // scaled, as is the next
constexpr Nanos kNodeBackMax = std::chrono::minutes(5);

// A container's writes stay in the page cache of its host.
bool may_hold_data(const Node& node, const Cluster& cluster) {
  return !cluster.disposable && !node.is_in_docker() && !node.is_protected &&
         (node.has_copy() || node.has_role("service"));
}

// The service may move, and a cut of one node may stop another's writes, so all are asked.
Status call_where_data_is(const NodeSet& nodes, const std::string& call, const Argv& args,
                          const std::stop_token& stop) {
  return at_once(nodes.cluster().nodes, [&](const Node& node) -> Status {
    if (!may_hold_data(node, nodes.cluster())) return {};
    const ScriptAction action{"flush", node.name, make_token(),
                              node_script({embedded::protection_flush_sh}, call + " \"$@\""), args};
    ERNSTFALL_CHECK(Executor(nodes).perform(action, stop));
    return {};
  });
}

// The undo once more, now of the cut that has come late.
UndoEntry reopened(UndoEntry entry, const OrdersAwaited& watch) {
  entry.clean = entry.confirmed = false;
  entry.orders = {.sent = watch.orders, .has_cut = true};
  entry.undo = {SwitchPower{entry.node, SwitchPower::Operation::on, {}}};
  entry.undone = {NodeIsBack{entry.node, watch.boot_id}};
  return entry;
}

}  // namespace
}  // namespace order_watch

void OrderWatch::look(const std::stop_token& stop) {
  const std::lock_guard lock(turn_);
  for (const UndoEntry& entry : journal_.state().undos)
    if (entry.watch && nodes_->may_act()) look_after(entry, stop);
}

void OrderWatch::keep_looking() {
  if (thread_.joinable()) return;
  thread_ = Thread([this](const std::stop_token& stop) {
    while (sleep_until(Deadline::after(order_watch::kLookEvery), stop))
      if (!is_over()) look(stop);
  });
}

bool OrderWatch::is_over() {
  const std::lock_guard lock(turn_);
  return std::ranges::all_of(journal_.state().undos, [this](const UndoEntry& entry) {
    return !entry.watch || seen_on_s_[entry.id] > entry.watch->until_s;
  });
}

void OrderWatch::end(const UndoEntry& entry) {
  journal_.note(Record::clean, clean_record(entry.id, "no order is awaited any more"));
  if (entry.watch && entry.watch->until_s < unix_now_s()) return;
  if (const Status ended = order_watch::call_where_data_is(*nodes_, "end_flushing", {}, {}); !ended)
    listener_.say("the flushing goes on until its time is over: " + to_string(ended.error()));
}

void OrderWatch::keep_flushed(const UndoEntry& entry, const std::stop_token& stop) {
  const std::time_t left_s = entry.watch.value_or(OrdersAwaited()).until_s - unix_now_s();
  if (left_s <= 0 || is_flushed_.contains(entry.id)) return;
  const Status flushing =
      order_watch::call_where_data_is(*nodes_, "keep_flushing", {std::to_string(left_s)}, stop);
  if (flushing)
    is_flushed_.insert(entry.id);
  else if (!seen_on_s_.contains(entry.id))
    listener_.say("the users' writes are not flushed yet: " + to_string(flushing.error()));
}

OrderWatch::Seen OrderWatch::look_at(const UndoEntry& entry, const std::stop_token& stop) const {
  const OrdersAwaited watch = entry.watch.value_or(OrdersAwaited());
  const Result<bool> is_on = has_power(*nodes_, entry.node, stop);
  if (is_on == false) return Seen::off;
  const auto boot_id = Executor(*nodes_).boot_id(
      entry.node, Deadline::after(nodes_->cluster().scaled(order_watch::kAskNodeMax)), stop);
  // Much later, a restart is more likely somebody else's.
  const bool is_comparable =
      !watch.boot_id.empty() && !was_anothers_.contains(entry.id) && unix_now_s() <= watch.until_s;
  if (is_comparable && boot_id && *boot_id != watch.boot_id) return Seen::restarted;
  return is_on || boot_id ? Seen::on : Seen::nothing;
}

void OrderWatch::look_after(const UndoEntry& entry, const std::stop_token& stop) {
  const std::time_t asked_s = unix_now_s();
  const Seen seen = look_at(entry, stop);
  if (stop.stop_requested()) return;
  if (seen == Seen::on) {
    keep_flushed(entry, stop);
    seen_on_s_[entry.id] = asked_s;
  } else if (seen == Seen::nothing) {
    if (users_are_cut_off(*nodes_, journal_.state(), stop))
      settle_with_users(*nodes_, journal_, listener_.tell,
                        {{Users::cut_off, {Msg::end_may_be_off, {entry.node}}}});
  } else if (listener_.is_anothers_turn()) {
    was_anothers_.insert(entry.id);
  } else {
    bring_back(entry, stop);
  }
}

void OrderWatch::bring_back(UndoEntry entry, const std::stop_token& stop) {
  using namespace order_watch;
  const OrdersAwaited watch = entry.watch.value_or(OrdersAwaited());
  const std::time_t began_s = watch.until_s - (kLateOrderMax / std::chrono::seconds(1));
  const std::optional<LateCut> earlier = journal_.state().late_cut;
  const LateCut cut{
      .node = entry.node,
      .after_s = earlier ? earlier->after_s : std::max(began_s, seen_on_s_[entry.id]),
      .by_s = unix_now_s(),
      .had_data = may_hold_data(*nodes_->cluster().find_node(entry.node), nodes_->cluster())};
  const Text what = late_cut_text(cut);
  entry = reopened(entry, watch);
  nlohmann::json orders = json_of(entry.orders);
  orders["id"] = entry.id;
  journal_.note(Record::late_cut, json_of(cut));
  journal_.note(Record::undo_planned, undo_to_json(entry));
  journal_.note(Record::ordered, orders);
  journal_.leave_open(service_undo(), Open::users_harmed, what);
  is_flushed_.erase(entry.id);
  listener_.say(what.english());
  listener_.on_cut(cut);
  // A notifier that hangs must not keep the node off.
  Thread telling([&] {
    if (listener_.tell && listener_.tell({OwnerNews::Kind::late_cut, what}, journal_.run_folder()))
      journal_.note(Record::owner_told, {{"emergency", true}});
  });
  Executor executor(*nodes_);
  const auto back =
      carry_out_undo(executor, entry, Deadline::after(executor.scaled(kNodeBackMax)), stop);
  telling.join();
  if (!back) return journal_.leave_open(entry, Open::failed, to_string(back.error()));
  if (back->watch)
    journal_.note(Record::clean, clean_record(entry.id, back->seen.english(), back->watch));
  else
    end(entry);
  listener_.after_return();
}

}  // namespace ernstfall
