// names: what the values of an assessment are called, for machines and for people.
#include "harness/analysis/assess/assessment.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/named.h"

namespace ernstfall {
namespace {

constexpr std::array<Named<RuleState>, 3> kRuleStates{{
    {RuleState::met, "met", Msg::state_met},
    {RuleState::not_met, "not met", Msg::state_not_met},
    {RuleState::untested, "untested", Msg::state_untested},
}};
constexpr std::array<Named<NeedOutcome>, 7> kNeedOutcomes{{
    {NeedOutcome::untested, "untested", Msg::outcome_untested},
    {NeedOutcome::served, "served", Msg::outcome_served},
    {NeedOutcome::by_itself, "by-itself", Msg::outcome_by_itself},
    {NeedOutcome::by_operator, "by-operator", Msg::outcome_by_operator},
    {NeedOutcome::by_undo, "by-undo", Msg::outcome_by_undo},
    {NeedOutcome::not_back, "not-back", Msg::outcome_not_back},
    {NeedOutcome::unclear, "unclear", Msg::outcome_unclear},
}};

}  // namespace

std::string_view rule_state_name(RuleState state) {
  return named(kRuleStates, state).name;
}
Text rule_state_text(RuleState state) {
  return named(kRuleStates, state).words;
}
std::string_view need_outcome_name(NeedOutcome outcome) {
  return named(kNeedOutcomes, outcome).name;
}
Text need_outcome_text(NeedOutcome outcome) {
  return named(kNeedOutcomes, outcome).words;
}

}  // namespace ernstfall
