// net.black-hole: long packets vanish without a word, as behind a path whose MTU nobody tells.
#include <array>

#include "harness/faults/net/filter.h"

namespace ernstfall::faults::net::black_hole {

constexpr int kLeast = 68;
constexpr int kMost = 65000;

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const Scope scope, scope_of(kFault, target, step));
  ERNSTFALL_TRY(const ParamValue longest, param_of(kFault, step, "longer_than"));
  // Below: an IPv4 host may rely on packets of that size.
  if (longest.number < kLeast || longest.number > kMost)
    return fail(Errc::usage, "net.black-hole: longer_than is {}; expected {}B to {}B", longest.text,
                kLeast, kMost);
  Filter filter;
  filter.longer_than = static_cast<int>(longest.number);
  return plan_filter(target, scope, filter);
}

constexpr std::array kParams{kFrom, kPorts, kDirection,
                             ParamSpec{"longer_than", ParamValue::Kind::bytes, "1400B", false,
                                       "the longest packet that passes, with its IP header"}};

const FaultType kFault{
    .name = "net.black-hole",
    .summary = "silently drop packets above a given size",
    .params = kParams,
    .precondition = kFilterNeeds,
    .confirmed_by = "the rules have matched packets, and the others do not answer a long ping",
    .undone_by = kFilterUndoneBy,
    .plan = plan,
    .traits = {FaultTrait::link_cut},
};

}  // namespace ernstfall::faults::net::black_hole
