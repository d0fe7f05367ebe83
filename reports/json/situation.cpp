// situation: the advice in an outage, and the state that it rests on, in `check --json`.
#include "harness/analysis/outage/situation.h"

#include "harness/analysis/check/rollout/rollout.h"
#include "reports/json/parts.h"
#include "reports/pages/situation.h"

namespace ernstfall {
namespace {

void link_fields(JsonFields& fields, const outage::Link& link) {
  fields("peer", link.peer);
  fields("connection", link.connection);
  fields("peer_is_primary", link.peer_is_primary);
  fields("peer_disk", link.peer_disk);
  fields("is_resyncing", link.is_resyncing);
  fields("unshared_bytes", link.unshared_bytes);
  fields("lost_s", link.lost_s);
}

void generation_fields(JsonFields& fields, const DrbdGeneration& generation) {
  fields("current", generation.current);
  fields("earlier", generation.earlier);
}

void member_fields(JsonFields& fields, const outage::Member& member) {
  fields("node", member.node);
  fields("has_copy", member.has_copy);
  fields("presence", member.presence);
  fields("is_primary", member.is_primary);
  fields("disk", member.disk);
  fields("has_quorum", member.has_quorum);
  fields("is_suspended", member.is_suspended);
  fields("links", member.links, link_fields);
  fields("generations", member.generations, generation_fields);
  fields("uses_quorum", member.uses_quorum);
  fields("quorum_is_overridden", member.quorum_is_overridden);
  fields("quorum_lacks_voters", member.quorum_lacks_voters);
  fields("is_synchronous", member.is_synchronous);
  fields("waits_at_boot", member.waits_at_boot);
  fields("can_be_demoted", member.can_be_demoted);
  fields("manager", member.manager);
  fields("volume", member.volume);
  fields("service", member.service);
  fields("stopped_parts", member.stopped_parts);
  fields("kubelet", member.kubelet);
  fields("is_reached_by_entry", member.is_reached_by_entry);
}

void stranded_fields(JsonFields& fields, const outage::StrandedPods& pods) {
  fields("name", pods.name);
  fields("node", pods.node);
}

void outage_state_fields(JsonFields& fields, const outage::State& state) {
  fields("members", state.members, member_fields);
  fields("preferred", state.preferred);
  fields("service_answers", state.service_answers);
  fields("service_is_off_volume", state.service_is_off_volume);
  fields("entry", state.entry);
  fields("entry_presence", state.entry_presence);
  fields("users_sent_to", state.users_sent_to);
  fields("others_away", state.others_away);
  fields("stranded", state.stranded, stranded_fields);
}

void advised_action_fields(JsonFields& fields, const outage::Action& action) {
  fields("action", action.act);
  fields("node", action.node);
  fields.or_null("other", action.other);
}

void advised_step_fields(JsonFields& fields, const OperatorStep& step) {
  fields.or_null("node", step.on);
  fields("command", printable_command(step, Secrets::masked));
  fields("masked", has_secrets(step));
  fields.or_null("place", step.place);
}

void procedure_fields(JsonFields& fields, const Procedure& one) {
  fields("title", one.title);
  fields("note", one.note);
  fields.or_null("may_lose", one.option.may_lose);
  fields("loses_after_s", one.option.loses_after_s);
  fields("actions", one.option.actions, advised_action_fields);
  fields("steps", one.steps, advised_step_fields);
}

}  // namespace

void json_fields(JsonFields& fields, const Rollout& rollout) {
  const auto stage_fields = [](JsonFields& of_stage, const Procedure& one) {
    of_stage("title", one.title);
    of_stage("note", one.note);
    of_stage("steps", one.steps, advised_step_fields);
  };
  fields("summary", rollout.summary);
  fields("expected_ms", rollout.expected_ms);
  fields("at_most_ms", rollout.at_most_ms);
  fields("stages", rollout.stages, stage_fields);
  fields("way_back", rollout.way_back, stage_fields);
}

void situation_fields(JsonFields& fields, const Situation& now) {
  fields("outage", now.is_outage());
  fields("case", now.advice.which);
  fields("users", now.users.state);
  fields.or_null("users_why", now.users.why);
  fields("users_served",
         now.users.state == Users::unknown ? std::nullopt : std::optional(now.users.are_served()));
  fields.or_null("locked_by", now.lock.value_or(RunLock()).owner);
  fields.or_null("primary", now.primary);
  fields.or_null("primary_since", now.primary_since_utc);
  fields.or_null("moved_from", now.moved_from);
  fields.or_null("candidate", now.advice.candidate);
  fields("promotion", now.advice.promotion);
  fields("reasons", now.advice.reasons);
  fields("nodes", now.nodes);
  fields("procedures", now.procedures, procedure_fields);
  fields("state", now.state, outage_state_fields);
}

}  // namespace ernstfall
