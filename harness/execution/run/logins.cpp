// logins: makes the login provider a part of what a run watches.
#include <nlohmann/json.hpp>

#include "harness/execution/run/phases.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "probes/login_provider.h"

namespace ernstfall {
namespace {

constexpr Nanos kAskProviderMax = std::chrono::seconds(10);  // scaled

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

}  // namespace

void watch_login_provider(RunContext& run) {
  if (!watches_service(run.scenario) ||
      contains(run.scenario.probes, &ProbeSpec::probe, kLoginProvider.name) ||
      text_of(ask_product(run.nodes, run.stop), "name") != kOpenCloudProduct)
    return;
  const auto provider = run.nodes.world().http(run.clock).and_then([&run](const auto& http) {
    return ask_login_provider(*http, *run.cluster.service, run.within(kAskProviderMax), run.stop);
  });
  if (run.stopped() || (!provider && provider.error().code == Errc::unsupported)) return;
  using State = LoginProvider::State;
  // A broken provider is watched too, and so ends the run in its baseline.
  if (provider && (provider->state == State::works || provider->state == State::broken))
    return run.fitted.probes.push_back(login_probe(run));
  run.progress.warn(
      "this run does not see whether users can log in: " +
      (provider ? provider->issuer + ": " + provider->trouble : to_string(provider.error())));
}

}  // namespace ernstfall
