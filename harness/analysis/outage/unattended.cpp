// unattended: names the cases and the acts that are allowed, so that a new one is not.
#include "harness/analysis/outage/unattended.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"

namespace ernstfall::outage {
namespace {

// The advice has found the cause. Elsewhere its options are only things to try.
constexpr std::array kExplainedCases{
    Case::drbd_down,       Case::disconnected,    Case::no_primary,
    Case::not_mounted,     Case::wrong_backend,   Case::pods_stranded,
    Case::kubelet_stopped, Case::service_stopped, Case::service_dies};
constexpr std::array kPreparingActs{Act::bring_up, Act::connect, Act::end_boot_wait, Act::outdate};
constexpr std::array kStartingActs{Act::serve, Act::start_parts, Act::start_kubelet,
                                   Act::replace_pods};

bool is_unattended(const Option& option, Promotion promotion) {
  const auto is_allowed = [promotion](const Action& action) {
    if (action.act == Act::serve && promotion > Promotion::safe) return false;
    return contains(kPreparingActs, action.act) || contains(kStartingActs, action.act);
  };
  return !option.actions.empty() && option.may_lose.empty() &&
         std::ranges::all_of(option.actions, is_allowed);
}

}  // namespace

const Option* unattended_option(const Advice& advice) {
  if (advice.users != Served::no || !contains(kExplainedCases, advice.which)) return nullptr;
  for (const Option& option : advice.options)
    if (is_unattended(option, advice.promotion)) return &option;
  return nullptr;
}

bool starts_service(const Option& option) {
  return std::ranges::any_of(
      option.actions, [](const Action& action) { return contains(kStartingActs, action.act); });
}

bool may_pass(const Advice& advice) {
  const auto awaits_link = [](const Option& option) {
    return contains(option.actions, &Action::act, Act::repair_link);
  };
  return advice.which == Case::changing || advice.which == Case::no_copy ||
         advice.which == Case::drbd_down || std::ranges::any_of(advice.options, awaits_link);
}

}  // namespace ernstfall::outage
