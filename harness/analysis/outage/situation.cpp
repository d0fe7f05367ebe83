// situation: puts the advice's options and the runbook's two directions into procedures.
#include "harness/analysis/outage/situation.h"

#include "harness/analysis/outage/runbook_parts.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace {

Procedure procedure_of(const Text& title, const Result<std::vector<OperatorStep>>& steps) {
  if (!steps) return {title, {}, {Msg::now_no_commands, {steps.error().what}}};
  return {title, *steps, steps->empty() ? Msg::now_no_steps : Msg::now_how_to_type};
}

}  // namespace

Text Situation::move() const {
  return {Msg::now_moved,
          {primary, inner(primary_since_utc.empty() ? Text(Msg::now_unknown_time)
                                                    : Text(UtcValue{primary_since_utc}))}};
}

void leave_to_run(Situation& situation) {
  if (!situation.lock) return;
  situation.procedures.clear();
  if (!situation.is_outage()) return;
  situation.waits_for_run = true;
  if (situation.advice.promotion == outage::Promotion::safe)
    situation.advice.promotion = outage::Promotion::only_if;
}

Text Situation::to_do() const {
  Text all;
  for (const outage::Option& option : advice.options)
    all = all.empty() ? option.title : Text(Msg::now_and_then, {inner(all), inner(option.title)});
  return all;
}

std::vector<Procedure> procedures_of(const Situation& situation, const Cluster& cluster,
                                     const std::vector<outage::Replica>& replicas) {
  if (!situation.is_outage() && !situation.moved_from.empty())
    return {leaving_suspended(failback_procedure(cluster, situation.primary), situation.suspensions,
                              cluster, Direction::failback)};
  std::vector<Procedure> procedures;
  for (const outage::Option& option : situation.advice.options) {
    const outage::Commands commands =
        outage::commands_for(option.actions, situation.state, cluster, replicas);
    procedures.push_back(leaving_suspended(
        {option.title, commands.steps, sentences(option.may_lose, commands.note), option},
        situation.suspensions, cluster, Direction::other));
  }
  return procedures;
}

Procedure leaving_suspended(Procedure procedure, const FoundObjects& found, const Cluster& cluster,
                            Direction direction) {
  const Argv unknown = unknown_suspensions(pluck(procedure.steps, &OperatorStep::run), found);
  const Argv left =
      keep_as_found(procedure.steps, &OperatorStep::run, found.levels, cluster, direction);
  if (!left.empty())
    procedure.note = sentences(procedure.note, {Msg::now_stays_suspended, {join(left, ", ")}});
  if (!unknown.empty())
    procedure.note = sentences(procedure.note, {Msg::now_may_be_suspended, {join(unknown, ", ")}});
  return procedure;
}

Procedure failover_procedure(const Cluster& cluster, const Argv& gone, const std::string& standby) {
  return procedure_of({Msg::now_failover, {standby, gone.front()}},
                      outage::failover_steps(cluster, gone, standby));
}

Procedure failback_procedure(const Cluster& cluster, const std::string& from) {
  const std::string home = preferred_primary(cluster);
  Procedure back =
      procedure_of({Msg::now_failback, {from, home}}, outage::failback_steps(cluster, from, home));
  if (!back.steps.empty()) back.note = sentences({Msg::now_failback_when, {home}}, back.note);
  return back;
}

}  // namespace ernstfall
