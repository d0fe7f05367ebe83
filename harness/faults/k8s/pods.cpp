// pods: turns the parameters of a fault into the arguments of pods.sh.
#include "harness/faults/k8s/pods.h"

#include <algorithm>

namespace ernstfall::faults::k8s {
namespace {

constexpr int kMostPods = 1000;

bool made_of(const std::string& text, std::string_view signs) {
  return !text.empty() && text.front() != '-' &&
         std::all_of(text.begin(), text.end(), [&](unsigned char c) {
           return std::isalnum(c) != 0 || signs.find(static_cast<char>(c)) != signs.npos;
         });
}

}  // namespace

Result<PodSelection> pods_of(const FaultType& type, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue space, param_of(type, step, "namespace"));
  ERNSTFALL_TRY(const ParamValue selector, param_of(type, step, "selector"));
  if (!made_of(space.text, "-"))
    return fail(Errc::usage, "{}: namespace is \"{}\"; expected a name", type.name, space.text);
  if (!made_of(selector.text, "-_./=!,() "))
    return fail(Errc::usage, "{}: selector is \"{}\"; expected labels, as app=cloud", type.name,
                selector.text);
  return PodSelection{.name_space = space.text, .selector = selector.text};
}

Result<FaultPlan> plan_pods(const FaultType& type, const FaultTarget& target, const FaultStep& step,
                            bool at_once) {
  ERNSTFALL_TRY(const PodSelection pods, pods_of(type, step));
  ERNSTFALL_TRY(const ParamValue count, param_of(type, step, "count"));
  ERNSTFALL_TRY(const ParamValue anywhere, param_of(type, step, "anywhere"));
  if (count.number < 0 || count.number > kMostPods)
    return fail(Errc::usage, "{}: count is {}; expected 0 to {}", type.name, count.text, kMostPods);
  const bool all = count.number == 0;
  ERNSTFALL_TRY(
      FaultPlan plan,
      plan_on_control(
          type, target, step, {embedded::k8s_pods_sh},
          {pods.name_space, pods.selector, fmt::format("{:.0f}", count.number),
           anywhere.number != 0 ? "yes" : "no", at_once ? "0" : "own"},
          fmt::format("{} {} pods {} of namespace {}{}", at_once ? "kill" : "delete",
                      all ? std::string("all") : count.text, pods.selector, pods.name_space,
                      anywhere.number != 0 ? "" : " on " + target.node.name),
          "the pods are gone"));
  plan.ends_by_itself = true;
  return plan;
}

}  // namespace ernstfall::faults::k8s
