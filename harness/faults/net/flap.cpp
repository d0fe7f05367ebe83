// net.flap: the link to others is down, up, down, up.
#include <array>

#include "harness/core/units.h"
#include "harness/faults/net/filter.h"

namespace ernstfall::faults::net::flap {

constexpr Nanos kShortest = std::chrono::milliseconds(500);

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const Scope scope, scope_of(kFault, target, step));
  ERNSTFALL_TRY(const ParamValue down, param_of(kFault, step, "down"));
  ERNSTFALL_TRY(const ParamValue up, param_of(kFault, step, "up"));
  Filter filter;
  filter.down = Nanos(static_cast<std::int64_t>(down.number));
  filter.up = Nanos(static_cast<std::int64_t>(up.number));
  // Putting the rules there and away takes a while itself.
  if (filter.down < kShortest || filter.up < kShortest)
    return fail(Errc::usage, "net.flap: down and up are at least {}", format_duration(kShortest));
  return plan_filter(target, scope, filter);
}

constexpr std::array kParams{
    kFrom, kPorts, kDirection,
    ParamSpec{"down", ParamValue::Kind::duration, "5s", false, "how long it is down each time"},
    ParamSpec{"up", ParamValue::Kind::duration, "5s", false, "how long it is up each time"}};

const FaultType kFault{
    .name = "net.flap",
    .summary = "repeatedly cut and restore the link between a node and others",
    .params = kParams,
    .precondition = kFilterNeeds,
    .confirmed_by = "the rules have matched packets while it was down",
    .undone_by =
        "the flapping process is stopped and its nft table or tc filters are deleted; proven by "
        "their absence",
    .plan = plan,
};

}  // namespace ernstfall::faults::net::flap
