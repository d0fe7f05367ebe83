// first_aid: reads the cluster as `check` does in an outage, and hands on what the advice decides.
#include "harness/commands/check/first_aid.h"

#include "harness/analysis/check/outage_state.h"
#include "harness/analysis/outage/unattended.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace first_aid {
namespace {

std::vector<AbsentNode> absent_nodes(const outage::State& state, const ClusterFacts& facts) {
  Argv names = state.others_away;
  for (const outage::Member& member : state.members)
    if (member.is_away()) names.push_back(member.node);
  return pluck(names, [&facts](const std::string& name) {
    return AbsentNode{name, contains(facts.switched_off, name)};
  });
}

}  // namespace
}  // namespace first_aid

FirstAid ask_for_first_aid(const NodeSet& nodes, const std::stop_token& stop) {
  // The scripts of `check` call sudo themselves.
  const auto readers = NodeSet::open(nodes.cluster(), nodes.world(), Sudo::never);
  if (!readers) return {};
  const ClusterFacts facts = read_facts(**readers, {.hurries = true}, stop);
  const Situation now = situation_of(facts);
  // Without an answer from anywhere, this machine's own link is the likelier cause.
  if (stop.stop_requested() || now.state.is_out_of_sight) return {.may_pass = true};
  FirstAid aid{.absent = first_aid::absent_nodes(now.state, facts),
               .findings = sentences(now.advice.reasons)};
  aid.may_pass = !aid.absent.empty() || outage::may_pass(now.advice);
  aid.to_do = now.to_do();
  const outage::Option* const safe = outage::unattended_option(now.advice);
  const Procedure* const procedure =
      safe == nullptr ? nullptr
                      : find_by(
                            now.procedures, [](const Procedure& one) { return one.option.actions; },
                            safe->actions);
  if (procedure == nullptr || contains(procedure->steps, &OperatorStep::on, "")) return aid;
  aid.to_do = procedure->title;
  aid.safe_steps = procedure->steps;
  aid.starts_service = outage::starts_service(*safe);
  if (const auto* serve = find_by(safe->actions, &outage::Action::act, outage::Act::serve);
      serve != nullptr && now.advice.which != outage::Case::service_stopped)
    aid.serves_from = serve->node;
  return aid;
}

}  // namespace ernstfall
