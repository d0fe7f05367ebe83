// watched: checks up front that a probe watches what a scenario expects.
#include <algorithm>

#include "harness/analysis/verdict/check.h"
#include "probes/probe.h"

namespace ernstfall {

Status check_service_is_watched(const Scenario& scenario) {
  if (watches_service(scenario)) return {};
  std::vector<std::string> lines;
  const auto needs = [&](const std::string& place, std::string_view what) {
    lines.push_back(fmt::format(
        "{}: {} needs a probe that asks the service as its users do, and there is none: add one to "
        "\"probes\", as {{probe: {}}}",
        place.empty() ? scenario.source.string() : place, what, kHttpGet.name));
  };
  const std::string probes = scenario.probes.empty() ? "" : scenario.probes.front().place;
  const bool is_judged =
      scenario.checks.empty() || std::ranges::any_of(scenario.checks, [](const std::string& check) {
        return check == kRto.name;
      });
  if (scenario.expect.rto_max && is_judged) needs(probes, "expect.rto_max");
  if (scenario.expect.back_after_max && is_judged) needs(probes, "expect.back_after_max");
  if (scenario.expect.survives != Survives::no) needs(probes, "expect.survives");
  if (scenario.stop_when.service_down_for) needs(probes, "stop_when.service_down_for");
  if (scenario.stop_when.service_error_rate) needs(probes, "stop_when.service_error_rate");
  if (const auto& threshold = scenario.threshold)
    if (threshold->error_rate_percent || threshold->latency)
      needs(threshold->place, "threshold.broken_when");
  // Without any probe a load is written all the same: there is no steady state to wait for.
  if (!scenario.probes.empty())
    for (const LoadSpec& load : scenario.loads)
      if (!load.on_volume) needs(load.place, load.load);
  if (lines.empty()) return {};
  return fail(Errc::usage, "{}", join(lines, "\n"));
}

}  // namespace ernstfall
