// situation: docs/reference/json.md describes the fields.
#include "reports/json/situation.h"

#include "reports/pages/situation.h"

namespace ernstfall {
namespace situation_json {
namespace {

using namespace outage;

OrderedJson of_link(const outage::Link& link) {
  return {{"peer", link.peer},
          {"connection", name_of(link.connection)},
          {"peer_is_primary", link.peer_is_primary},
          {"peer_disk", name_of(link.peer_disk)},
          {"is_resyncing", link.is_resyncing},
          {"unshared_bytes", or_null(link.unshared_bytes)},
          {"lost_s", or_null(link.lost_s)}};
}

OrderedJson of_member(const Member& member) {
  const auto of_generation = [](const DrbdGeneration& one) -> OrderedJson {
    return {{"current", one.current}, {"earlier", one.earlier}};
  };
  return {{"node", member.node},
          {"has_copy", member.has_copy},
          {"presence", name_of(member.presence)},
          {"is_primary", member.is_primary},
          {"disk", name_of(member.disk)},
          {"has_quorum", member.has_quorum},
          {"is_suspended", member.is_suspended},
          {"links", json_list(member.links, of_link)},
          {"generations", json_list(member.generations, of_generation)},
          {"uses_quorum", member.uses_quorum},
          {"quorum_is_overridden", member.quorum_is_overridden},
          {"quorum_lacks_voters", member.quorum_lacks_voters},
          {"is_synchronous", member.is_synchronous},
          {"waits_at_boot", member.waits_at_boot},
          {"can_be_demoted", member.can_be_demoted},
          {"manager", member.manager},
          {"volume", name_of(member.volume)},
          {"service", name_of(member.service)},
          {"stopped_parts", member.stopped_parts},
          {"kubelet", name_of(member.kubelet)},
          {"is_reached_by_entry", or_null(member.is_reached_by_entry)}};
}

OrderedJson of_state(const State& state) {
  const auto of_pods = [](const StrandedPods& pods) -> OrderedJson {
    return {{"name", pods.name}, {"node", pods.node}};
  };
  return {{"members", json_list(state.members, of_member)},
          {"preferred", state.preferred},
          {"service_answers", or_null(state.service_answers)},
          {"service_is_off_volume", state.service_is_off_volume},
          {"entry", state.entry},
          {"entry_presence", name_of(state.entry_presence)},
          {"users_sent_to", state.users_sent_to},
          {"others_away", state.others_away},
          {"stranded", json_list(state.stranded, of_pods)}};
}

OrderedJson of_procedure(const Procedure& one) {
  const auto of_step = [](const OperatorStep& step) -> OrderedJson {
    return {{"node", or_null(step.on)},
            {"command", printable_command(step, Secrets::masked)},
            {"masked", has_secrets(step)},
            {"place", or_null(step.place)}};
  };
  const auto of_action = [](const outage::Action& action) -> OrderedJson {
    return {
        {"action", name_of(action.act)}, {"node", action.node}, {"other", or_null(action.other)}};
  };
  return {{"title", one.title},
          {"note", one.note},
          {"may_lose", or_null(one.option.may_lose.english())},
          {"loses_after_s", or_null(one.option.loses_after_s)},
          {"actions", json_list(one.option.actions, of_action)},
          {"steps", json_list(one.steps, of_step)}};
}

}  // namespace
}  // namespace situation_json

OrderedJson json_situation(const Situation& now) {
  const outage::Advice& advice = now.advice;
  return {{"outage", now.is_outage()},
          {"case", name_of(advice.which)},
          {"users_served", or_null(advice.users_served)},
          {"primary", or_null(now.primary)},
          {"primary_since", or_null(now.primary_since_utc)},
          {"moved_from", or_null(now.moved_from)},
          {"candidate", or_null(advice.candidate)},
          {"promotion", name_of(advice.promotion)},
          {"reasons", advice.reasons},
          {"nodes", now.nodes},
          {"procedures", json_list(now.procedures, situation_json::of_procedure)},
          {"state", situation_json::of_state(now.state)}};
}

}  // namespace ernstfall
