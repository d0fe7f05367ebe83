// injector: carries the injection protocol out, and records each step in journal and history.
#include "harness/execution/inject/injector.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {
constexpr Nanos kAskBootIdMax = std::chrono::seconds(20);  // scaled
}  // namespace

using nlohmann::json;

void Injector::event(std::string_view kind, const FaultPlan& plan, int id, const json& more) {
  if (!plan.is_in_history) return;
  json text{{"fault", plan.fault}, {"node", plan.node}, {"index", id}};
  text.update(more);
  // The journal is what undo depends on; a history that cannot take an event (full disk) must not
  // keep the protocol from going on, and the missing event makes the verdict unknown by itself.
  (void)history_.record(run_source_, kind, text);
}

Status Injector::plan_undo(const UndoEntry& entry) {
  return journal_.record(Record::undo_planned, undo_to_json(entry));
}

// The local keeper for every fault; for those that a script on the node can undo, its timer as
// well.
Status Injector::arm(int id, const FaultPlan& plan, const std::stop_token& stop) {
  ERNSTFALL_CHECK(keeper_.prove());
  std::string by = "supervisor";
  if (plan.dead_man) {
    ERNSTFALL_CHECK(dead_men_.arm(*plan.dead_man, stop));
    by += ", timer on " + plan.dead_man->node;
  }
  return journal_.record(Record::armed, {{"id", id}, {"by", by}});
}

InjectOutcome Injector::prepare(int id, const FaultPlan& plan, const std::stop_token& stop) {
  InjectOutcome outcome;
  const auto prepared = [&]() -> Status {
    event(kinds::kFaultIntended, plan, id,
          put_message("intended", plan.intended,
                      {{"node_fate", name_of(plan.node_fate)}, {"traits", plan.traits.names()}}));
    ERNSTFALL_CHECK(plan_undo(undo_of(id, plan)));
    // What arming leaves on the node is undone like a fault, also when it failed half-way.
    outcome.touched = plan.dead_man.has_value();
    ERNSTFALL_CHECK(arm(id, plan, stop));
    ERNSTFALL_CHECK(journal_.record(Record::applying, {{"id", id}, {"sent", 0}}));
    return history_.sync();
  }();
  if (!prepared) not_confirmed(id, plan, prepared.error(), outcome);
  return outcome;
}

// Trust the node's timestamp only if it fits ours: a start before the command was sent, or after it
// returned, means the clock was set meanwhile.
Result<Injector::Began> Injector::carry_out(const FaultPlan& plan, const StartSignal& start,
                                            const std::stop_token& stop) {
  const RunClock& clock = history_.clock();
  std::optional<std::int64_t> begun_ns;
  std::optional<Began> began;
  for (const Action& action : plan.apply) {
    const auto* script = std::get_if<ScriptAction>(&action);
    const bool first = !began;
    std::optional<std::int64_t> at_ns;
    if (first && start.at && script != nullptr && start.clock)
      at_ns = std::chrono::duration_cast<Nanos>(start.at->time_since_epoch()).count() +
              start.clock->ahead_ns();
    else if (first && start.at && !sleep_until(Deadline::at(*start.at), stop))
      return fail_at(Errc::cancelled, plan.node, "stopped before the fault was applied");
    const TimeNs sent = clock.now();
    if (script != nullptr) {
      const auto said = executor_.begin(*script, at_ns, stop);
      // A crash may overtake the answer.
      if (!said && !(plan.restarts_after && is_missed_answer(said.error())))
        return tl::unexpected(said.error());
      if (first && said) begun_ns = said->begun_ns;
    } else {
      ERNSTFALL_CHECK(executor_.perform(action, stop, start.look_again));
    }
    if (first) began = Began{sent, clock.now(), false, begun_ns};
  }
  if (!began) return Began{clock.now(), clock.now(), false};
  if (begun_ns && start.clock) {
    const TimeNs base = std::chrono::duration_cast<Nanos>(clock.base.time_since_epoch()).count();
    const TimeNs from = std::max(began->from, *begun_ns - start.clock->ahead_max_ns - base);
    const TimeNs until = std::min(began->until, *begun_ns - start.clock->ahead_min_ns - base);
    if (from <= until) began = Began{from, until, true, begun_ns};
  }
  return *began;
}

// Whoever undoes a power cut has to know whether an order is still on its way.
Result<Injector::Began> Injector::carry_out_with_orders(int id, const FaultPlan& plan,
                                                        const StartSignal& start,
                                                        const std::stop_token& stop) {
  if (!plan.cuts_by_switch()) return carry_out(plan, start, stop);
  const auto fields = [id](const PowerOrders& orders) {
    json all = json_of(orders);
    all["id"] = id;
    return all;
  };
  // The order may be repeated until its time is over, and then gets that time again.
  const Nanos longest = 2 * executor_.scaled(kPowerOrderMax);
  ERNSTFALL_CHECK(journal_.record(
      Record::ordered,
      fields({.sent = 1, .due_s = unix_now_s() + (longest / std::chrono::seconds(1))})));
  Result<Began> began = carry_out(plan, start, stop);
  journal_.note(Record::ordered, fields(take_orders(executor_.nodes(), plan.node)));
  return began;
}

void Injector::apply(int id, const FaultPlan& plan, InjectOutcome& outcome,
                     const StartSignal& start, const std::stop_token& stop) {
  if (stop.stop_requested())
    return not_confirmed(id, plan, Error{Errc::cancelled, "stopped before it was applied", {}},
                         outcome);
  outcome.touched = outcome.begun = true;
  TimeNs effect_from = 0;
  Text seen_by;
  const auto applied = [&]() -> Status {
    ERNSTFALL_TRY(const Began began, carry_out_with_orders(id, plan, start, stop));
    effect_from = start.held_since.value_or(began.from);
    if (plan.restarts_after)
      outcome.restarts_at = Deadline::at(
          history_.clock().steady(began.node_ns ? began.until : began.from) + *plan.restarts_after);
    json applied_fields{{"effect_from_ns", effect_from},
                        {"step", start.step},
                        {"begun_from_ns", began.from},
                        {"begun_until_ns", began.until},
                        {"begun_by", began.by_node ? "node" : "harness"}};
    // A single target's clock is not read beforehand: the run's readings place this later.
    if (began.node_ns) applied_fields["begun_node_ns"] = *began.node_ns;
    event(kinds::kFaultApplied, plan, id, applied_fields);
    ERNSTFALL_CHECK(journal_.record(Record::applied, {{"id", id}}));
    const Deadline confirm_by = Deadline::after(executor_.scaled(plan.confirm_max));
    for (const Observation& observation : plan.confirm) {
      ERNSTFALL_TRY(const Text seen, executor_.observe(observation, confirm_by, stop));
      seen_by = clauses(seen_by, seen);
    }
    return {};
  }();
  if (!applied) return not_confirmed(id, plan, applied.error(), outcome);
  outcome.confirmed = true;
  event(kinds::kFaultConfirmed, plan, id,
        put_message("by", seen_by, {{"effect_from_ns", effect_from}}));
  journal_.note(Record::confirmed, {{"id", id}, {"by", seen_by.english()}});
}

void Injector::skipped(int id, const std::string& fault, const std::string& nodes,
                       const std::string& why) {
  FaultPlan plan;
  plan.fault = fault;
  plan.node = nodes;
  event(kinds::kFaultSkipped, plan, id, put_message("why", why, {}));
}

void Injector::not_confirmed(int id, const FaultPlan& plan, const Error& error,
                             InjectOutcome& outcome) {
  outcome.problem = message_of(error);
  event(kinds::kFaultNotConfirmed, plan, id, put_message("why", outcome.problem, {}));
}

// The cluster or a watchdog may fence the node. That is a result of the fault, and no reason to
// doubt that it held until then.
bool Injector::was_restarted(const NodeDeadMan& dead_man, const std::stop_token& stop) {
  const auto now =
      executor_.boot_id(dead_man.node, Deadline::after(executor_.scaled(kAskBootIdMax)), stop);
  return now && !dead_man.boot_id.empty() && *now != dead_man.boot_id;
}

Status Injector::still_held(int id, const FaultPlan& plan, const std::stop_token& stop) {
  if (!plan.dead_man || plan.restarts_after) return {};
  const auto proven = dead_men_.prove(plan.dead_man->token, stop);
  // A node that does not answer now proves nothing either way.
  if (proven || proven.error().code != Errc::refused) return {};
  if (was_restarted(*plan.dead_man, stop)) {
    event(kinds::kHoldEnded, plan, id,
          {{"why", plan.node + " was restarted, and the fault ended with that"}});
    return {};
  }
  event(kinds::kFaultNotConfirmed, plan, id,
        put_message("why", {Msg::rec_may_have_ended, {to_string(proven.error())}}, {}));
  return proven;
}

Status Injector::withdraw(int id, const FaultPlan& plan, const Text& why, Deadline undone_by) {
  if (!why.empty()) event(kinds::kFaultNotConfirmed, plan, id, put_message("why", why, {}));
  if (plan.dead_man) return undo(id, plan, false, undone_by);
  journal_.note(Record::clean, clean_record(id, "it was never applied"));
  return {};
}

Status Injector::undo(int id, const FaultPlan& plan, bool confirmed, Deadline undone_by) {
  journal_.note(Record::undoing, {{"id", id}});
  event(kinds::kFaultUndoBegin, plan, id, json::object());
  if (plan.dead_man) dead_men_.release(plan.dead_man->token);
  return finish_undo(id, plan, confirmed, undone_by);
}

Status Injector::finish_undo(int id, const FaultPlan& plan, bool confirmed, Deadline undone_by) {
  UndoEntry entry = undo_of(id, plan);
  entry.confirmed = confirmed;
  if (const JournalState state = journal_.state(); const UndoEntry* owed = state.open(id))
    entry.orders = owed->orders;
  const auto undone = carry_out_undo(executor_, entry, undone_by, {}, listener_);
  if (!executor_.nodes().may_act()) return fail(Errc::cancelled, "the supervisor undoes it");
  if (!undone) {
    event(kinds::kFaultDirty, plan, id, put_message("why", message_of(undone.error()), {}));
    journal_.leave_open(entry, Open::failed, to_string(undone.error()));
    return tl::unexpected(undone.error());
  }
  if (confirmed && undone->never_went_down)
    event(kinds::kFaultNotConfirmed, plan, id, put_message("why", undone->seen, {}));
  event(kinds::kFaultUndone, plan, id, put_message("by", undone->seen, {}));
  journal_.note(Record::clean, clean_record(id, undone->seen.english(), undone->watch));
  if (!undone->boot_id.empty() && !undone->watch) listener_.is_back(plan.node, undone->boot_id);
  return {};
}

}  // namespace ernstfall
