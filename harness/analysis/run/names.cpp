// names: what the values of a report are called, for machines and for people.
#include "harness/analysis/run/run_report.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/named.h"

namespace ernstfall {
namespace {

constexpr std::array<Named<RunVerdict>, 4> kVerdicts{{
    {RunVerdict::pass, "pass", Msg::verdict_pass},
    {RunVerdict::violated, "violated", Msg::verdict_violated},
    {RunVerdict::dirty, "dirty", Msg::verdict_dirty},
    {RunVerdict::inconclusive, "inconclusive", Msg::verdict_inconclusive},
}};
constexpr std::array<Named<ClusterClass>, 5> kClasses{{
    {ClusterClass::ha, "ha", Msg::run_class_ha},
    {ClusterClass::data_ha, "data-ha", Msg::run_class_data_ha},
    {ClusterClass::backup_like, "backup-like", Msg::run_class_backup_like},
    {ClusterClass::unsafe, "unsafe", Msg::run_class_unsafe},
    {ClusterClass::unknown, "unknown", Msg::run_class_unknown},
}};
constexpr std::array<Named<RecoveredBy>, 5> kRecoveredBy{{
    {RecoveredBy::itself, "itself", Msg::by_itself},
    {RecoveredBy::operator_steps, "operator", Msg::by_operator},
    {RecoveredBy::undo, "undo", Msg::by_undo},
    {RecoveredBy::repair, "repair", Msg::by_repair},
    {RecoveredBy::nobody, "nobody", Msg::by_nobody},
}};
constexpr std::array<Named<OutageKind>, 3> kOutageKinds{{
    {OutageKind::down, "down"},
    {OutageKind::slow, "slow"},
    {OutageKind::intermittent, "intermittent"},
}};
constexpr std::array<Named<Affected>, 3> kAffected{{
    {Affected::users, "users"},
    {Affected::uploads, "uploads"},
    {Affected::downloads, "downloads"},
}};
constexpr std::array<Named<OutageOrigin>, 6> kFollowed{{
    {OutageOrigin::fault, "fault", Msg::followed_fault},
    {OutageOrigin::undo, "undo", Msg::followed_undo},
    {OutageOrigin::resync, "resync", Msg::followed_resync},
    {OutageOrigin::failback, "failback", Msg::followed_failback},
    {OutageOrigin::own_load, "own-load", Msg::followed_own_load},
    {OutageOrigin::nothing, "nothing", Msg::followed_nothing},
}};
constexpr std::array<Named<FaultOutcome>, 5> kFaultOutcomes{{
    {FaultOutcome::held, "held", Msg::held_held},
    {FaultOutcome::skipped, "skipped", Msg::held_skipped},
    {FaultOutcome::not_seen, "not seen", Msg::held_not_seen},
    {FaultOutcome::dirty, "dirty", Msg::held_dirty},
    {FaultOutcome::cut_short, "cut short", Msg::held_cut_short},
}};
constexpr std::array<Named<Prediction::Verdict>, 5> kPredictionVerdicts{{
    {Prediction::Verdict::as_predicted, "as predicted", Msg::pred_as_predicted},
    {Prediction::Verdict::sooner, "sooner", Msg::pred_sooner},
    {Prediction::Verdict::later, "later", Msg::pred_later},
    {Prediction::Verdict::not_measured, "not measured"},
    {Prediction::Verdict::not_predicted, "not predicted"},
}};
constexpr std::array<Named<Severity>, 4> kSeverities{{
    {Severity::info, "info"},
    {Severity::good, "good"},
    {Severity::warn, "warn"},
    {Severity::bad, "bad"},
}};
constexpr std::array<Named<Lane::Kind>, 5> kLanes{{
    {Lane::Kind::drbd, "drbd"},
    {Lane::Kind::fault, "fault", Msg::lane_fault},
    {Lane::Kind::node, "node", Msg::lane_node},
    {Lane::Kind::operator_steps, "operator", Msg::lane_operator},
    {Lane::Kind::run, "run", Msg::lane_run},
}};
}  // namespace

NameTable<RunVerdict> enum_names(RunVerdict) {
  return kVerdicts;
}
NameTable<ClusterClass> enum_names(ClusterClass) {
  return kClasses;
}
NameTable<RecoveredBy> enum_names(RecoveredBy) {
  return kRecoveredBy;
}

std::string_view outage_kind_name(OutageKind kind) {
  return named(kOutageKinds, kind).name;
}
std::string_view affected_name(Affected affected) {
  return named(kAffected, affected).name;
}
std::string_view followed_name(OutageOrigin followed) {
  return named(kFollowed, followed).name;
}
Text followed_text(OutageOrigin followed) {
  return named(kFollowed, followed).words;
}
std::string_view run_verdict_name(RunVerdict verdict) {
  return named(kVerdicts, verdict).name;
}
std::optional<RunVerdict> run_verdict_named(std::string_view name) {
  return value_named(kVerdicts, name);
}
Text verdict_text(RunVerdict verdict) {
  return named(kVerdicts, verdict).words;
}
std::string_view cluster_class_name(ClusterClass value) {
  return named(kClasses, value).name;
}
ClusterClass cluster_class_named(std::string_view name) {
  return value_named(kClasses, name).value_or(ClusterClass::unknown);
}
Text class_text(ClusterClass value) {
  return named(kClasses, value).words;
}
std::string_view recovered_by_name(RecoveredBy value) {
  return named(kRecoveredBy, value).name;
}
RecoveredBy recovered_by_named(std::string_view name) {
  return value_named(kRecoveredBy, name).value_or(RecoveredBy::nobody);
}
Text recovered_text(RecoveredBy value) {
  return named(kRecoveredBy, value).words;
}
Text how_recovered(RecoveredBy value) {
  if (value == RecoveredBy::nobody) return Msg::recovered_never;
  return {Msg::recovered_by, {inner(recovered_text(value))}};
}
std::string_view fault_outcome_name(FaultOutcome value) {
  return named(kFaultOutcomes, value).name;
}
Text held_text(FaultOutcome value) {
  return named(kFaultOutcomes, value).words;
}
std::string_view prediction_verdict_name(Prediction::Verdict verdict) {
  return named(kPredictionVerdicts, verdict).name;
}
Text prediction_verdict_text(Prediction::Verdict verdict) {
  return named(kPredictionVerdicts, verdict).words;
}
std::string_view severity_name(Severity severity) {
  return named(kSeverities, severity).name;
}
Text check_text(Verdict verdict) {
  return words_for(verdict);
}

std::string Lane::name() const {
  const std::string what(named(kLanes, kind).name);
  return node.empty() ? what : what + " " + node;
}

Text lane_text(const Lane& lane) {
  if (lane.kind == Lane::Kind::drbd) return lane.name();
  return {named(kLanes, lane.kind).words, {lane.node}};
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
