// logins: makes the login provider a part of what a run watches.
#include "harness/execution/facts/read_users.h"
#include "harness/execution/run/phases.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {

Result<bool> can_watch_logins(RunContext& run) {
  if (!watches_service(run.scenario) ||
      contains(run.scenario.probes, &ProbeSpec::probe, kLoginProvider.name))
    return false;
  const Result<LoginEvidence> seen = look_at_logins(run.nodes, run.stop);
  if (run.stopped() || (!seen && seen.error().code == Errc::unsupported)) return false;
  if (const auto logins = seen.map(logins_state); logins && logins->are_harmed())
    return fail_with(Errc::unreachable, logins->why);
  if (seen && seen->provider.state == LoginProvider::State::works) return true;
  run.progress.warn(
      "this run does not see whether users can log in: " +
      (seen ? seen->provider.issuer + ": " + seen->provider.trouble : to_string(seen.error())));
  return false;
}

// The provider may be somebody else's server, so it is asked only as often as the baseline needs.
ProbeSpec login_probe(const RunContext& run) {
  constexpr double kLeastHz = 0.5;
  constexpr double kMostHz = 5;
  const double needed_hz = kFewestAnswers / std::max(to_seconds(run.fitted.baseline.count()), 1.0);
  ProbeSpec spec;
  spec.probe = kLoginProvider.name;
  spec.rate_hz = std::clamp(needed_hz, kLeastHz, kMostHz);
  spec.timeout =
      std::max(kLoginProvider.default_timeout, run.cluster.service->timeout.value_or(Nanos()));
  return spec;
}

}  // namespace ernstfall
