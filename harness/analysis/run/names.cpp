// names: what the values of a report are called, for machines and for people.
#include "harness/analysis/run/run_report.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

NameTable<RunVerdict> enum_names(RunVerdict) {
  static constexpr Named<RunVerdict> kNames[] = {
      {RunVerdict::pass, "pass", Msg::verdict_pass},
      {RunVerdict::violated, "violated", Msg::verdict_violated},
      {RunVerdict::dirty, "dirty", Msg::verdict_dirty},
      {RunVerdict::inconclusive, "inconclusive", Msg::verdict_inconclusive}};
  return kNames;
}

NameTable<ClusterClass> enum_names(ClusterClass) {
  static constexpr Named<ClusterClass> kNames[] = {
      {ClusterClass::ha, "ha", Msg::run_class_ha},
      {ClusterClass::data_ha, "data-ha", Msg::run_class_data_ha},
      {ClusterClass::backup_like, "backup-like", Msg::run_class_backup_like},
      {ClusterClass::unsafe, "unsafe", Msg::run_class_unsafe},
      {ClusterClass::unknown, "unknown", Msg::run_class_unknown}};
  return kNames;
}

NameTable<RecoveredBy> enum_names(RecoveredBy) {
  static constexpr Named<RecoveredBy> kNames[] = {
      {RecoveredBy::itself, "itself", Msg::by_itself},
      {RecoveredBy::operator_steps, "operator", Msg::by_operator},
      {RecoveredBy::undo, "undo", Msg::by_undo},
      {RecoveredBy::repair, "repair", Msg::by_repair},
      {RecoveredBy::nobody, "nobody", Msg::by_nobody}};
  return kNames;
}

NameTable<OutageOrigin> enum_names(OutageOrigin) {
  static constexpr Named<OutageOrigin> kNames[] = {
      {OutageOrigin::fault, "fault", Msg::followed_fault},
      {OutageOrigin::undo, "undo", Msg::followed_undo},
      {OutageOrigin::resync, "resync", Msg::followed_resync},
      {OutageOrigin::failback, "failback", Msg::followed_failback},
      {OutageOrigin::own_load, "own-load", Msg::followed_own_load},
      {OutageOrigin::node_lost, "node-lost", Msg::followed_node_lost},
      {OutageOrigin::nothing, "nothing", Msg::followed_nothing}};
  return kNames;
}

NameTable<FaultOutcome> enum_names(FaultOutcome) {
  static constexpr Named<FaultOutcome> kNames[] = {
      {FaultOutcome::held, "held", Msg::held_held},
      {FaultOutcome::skipped, "skipped", Msg::held_skipped},
      {FaultOutcome::not_seen, "not seen", Msg::held_not_seen},
      {FaultOutcome::dirty, "dirty", Msg::held_dirty},
      {FaultOutcome::cut_short, "cut short", Msg::held_cut_short}};
  return kNames;
}

NameTable<Prediction::Verdict> enum_names(Prediction::Verdict) {
  static constexpr Named<Prediction::Verdict> kNames[] = {
      {Prediction::Verdict::as_predicted, "as predicted", Msg::pred_as_predicted},
      {Prediction::Verdict::sooner, "sooner", Msg::pred_sooner},
      {Prediction::Verdict::later, "later", Msg::pred_later},
      {Prediction::Verdict::not_measured, "not measured"},
      {Prediction::Verdict::not_predicted, "not predicted"}};
  return kNames;
}

NameTable<Lane::Kind> enum_names(Lane::Kind) {
  static constexpr Named<Lane::Kind> kNames[] = {
      {Lane::Kind::drbd, "drbd"},
      {Lane::Kind::fault, "fault", Msg::lane_fault},
      {Lane::Kind::node, "node", Msg::lane_node},
      {Lane::Kind::operator_steps, "operator", Msg::lane_operator},
      {Lane::Kind::run, "run", Msg::lane_run}};
  return kNames;
}

Text how_recovered(RecoveredBy value) {
  if (value == RecoveredBy::nobody) return Msg::recovered_never;
  return {Msg::recovered_by, {inner(words_for(value))}};
}

std::string Lane::name() const {
  const std::string what(name_of(kind));
  return node.empty() ? what : what + " " + node;
}

Text lane_text(const Lane& lane) {
  if (lane.kind == Lane::Kind::drbd) return lane.name();
  return {words_for(lane.kind).id, {lane.node}};
}

ExitCode exit_code_for(RunVerdict verdict) {
  switch (verdict) {
    case RunVerdict::pass:
      return ExitCode::pass;
    case RunVerdict::violated:
      return ExitCode::violated;
    case RunVerdict::inconclusive:
      return ExitCode::inconclusive;
    case RunVerdict::dirty:
      return ExitCode::dirty;
  }
  return ExitCode::internal;
}

}  // namespace ernstfall
