// injector: the protocol around a fault. The only caller of faults.
//
//   journal the undo -> arm and prove the dead-man -> apply -> confirm -> (hold) -> undo -> prove
//
// Nothing is touched if the journal or dead-man fails. Once apply was attempted, undo is always
// required, even if apply failed: it may have partly worked.
#pragma once

#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <stop_token>
#include <string>

#include "harness/execution/faults/plan.h"
#include "harness/execution/inject/executor.h"
#include "harness/execution/inject/journal.h"
#include "harness/execution/inject/keeper.h"
#include "harness/execution/inject/node_clock.h"
#include "harness/execution/inject/node_dead_man.h"
#include "harness/execution/inject/undo.h"
#include "harness/foundation/core/say.h"
#include "harness/foundation/history/history.h"

namespace ernstfall {

struct InjectOutcome {
  bool touched = false;  // a dead-man or the fault may be on the node
  bool begun = false;    // apply was attempted: the fault may be there, whole or in part
  bool confirmed = false;
  Text problem;                              // why it was not applied or not confirmed
  std::optional<Deadline> restarts_at = {};  // after a timed crash
};

// When the targets of one step begin together, and what is known about this target's clock.
struct StartSignal {
  int step = 0;                           // counts the steps of the run
  std::optional<SteadyTime> at;           // none: as soon as possible
  std::optional<NodeClock> clock;         // of the node, measured just before
  std::optional<TimeNs> held_since = {};  // users were held back for it, which counts as its effect
  LookAgain look_again = {};
};

class Injector {
 public:
  Injector(Executor& executor, Journal& journal, HistoryWriter& history, SourceId run_source,
           Keeper& keeper, NodeDeadMen& dead_men)
      : executor_(executor),
        journal_(journal),
        history_(history),
        run_source_(run_source),
        keeper_(keeper),
        dead_men_(dead_men) {}

  // Up to the moment before the fault: undo journalled, dead-man armed and proven. `problem` is
  // empty when all of it is done.
  InjectOutcome prepare(int id, const FaultPlan& plan, const std::stop_token& stop);
  // After prepare(): applies the fault and checks its effect.
  void apply(int id, const FaultPlan& plan, InjectOutcome& outcome, const StartSignal& start,
             const std::stop_token& stop);
  // Whether the fault could have stayed in effect until now: its dead-man was neither fired nor
  // removed, except by a node restart, which also ends the fault. Call when the hold ends.
  Status still_held(int id, const FaultPlan& plan, const std::stop_token& stop);
  // For a fault that was prepared and will not be applied: removes what arming left. If it left
  // nothing, the node is not contacted. `why` is recorded; empty: prepare() has recorded it.
  Status withdraw(int id, const FaultPlan& plan, const Text& why, Deadline undone_by);
  // Not stoppable by the user: a stopped run still has to be undone. Failure = dirty, and is
  // recorded. `confirmed` is from apply(): an effect that was seen must also be seen to go away.
  Status undo(int id, const FaultPlan& plan, bool confirmed, Deadline undone_by);
  // Once more after undo() has failed; a proof now makes the fault clean.
  Status finish_undo(int id, const FaultPlan& plan, bool confirmed, Deadline undone_by);

  void tell_of_undos(UndoListener listener) { listener_ = std::move(listener); }

  // Journals an undo unrelated to a fault (the runbook's restore steps).
  Status plan_undo(const UndoEntry& entry);
  // Records a skipped fault and the reason.
  void skipped(int id, const std::string& fault, const std::string& nodes, const std::string& why);

 private:
  // When the effect began, on the run's axis.
  struct Began {
    TimeNs from = 0;
    TimeNs until = 0;
    bool by_node = false;  // reported by the node; else bounded by command and return
    std::optional<std::int64_t> node_ns = {};  // as reported by the node's clock
  };
  Result<Began> carry_out(const FaultPlan& plan, const StartSignal& start,
                          const std::stop_token& stop);
  Result<Began> carry_out_with_orders(int id, const FaultPlan& plan, const StartSignal& start,
                                      const std::stop_token& stop);
  Status arm(int id, const FaultPlan& plan, const std::stop_token& stop);
  bool was_restarted(const NodeDeadMan& dead_man, const std::stop_token& stop);
  void not_confirmed(int id, const FaultPlan& plan, const Error& error, InjectOutcome& outcome);
  void event(std::string_view kind, const FaultPlan& plan, int id, const nlohmann::json& more);

  Executor& executor_;
  Journal& journal_;
  HistoryWriter& history_;
  SourceId run_source_;
  Keeper& keeper_;
  NodeDeadMen& dead_men_;
  UndoListener listener_;
};

}  // namespace ernstfall
