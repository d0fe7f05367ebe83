// none_fits: the scenario with the fewest objections is the nearest.
#include "harness/commands/none_fits.h"

#include <algorithm>

#include "harness/analysis/night/plan.h"
#include "harness/commands/launch/scenario_check.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/config/yaml_decoder.h"
#include "lab/store.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

struct Objection {
  std::string scenario;
  std::string why;  // with ";" between two
  bool nightly = false;

  auto rank() const { return std::pair(std::count(why.begin(), why.end(), ';'), !nightly); }
};

std::vector<Objection> objections(const Cluster& cluster, const fs::path& given) {
  std::vector<Misfit> misfits;
  (void)load_scenarios_for(cluster, given, &misfits);
  std::vector<Objection> all;
  for (const Misfit& misfit : misfits) {
    const auto& tags = misfit.scenario.tags;
    all.push_back({misfit.scenario.name, reasons_of(misfit), contains(tags, kNightlyTag)});
  }
  return all;
}

}  // namespace

Error none_fits(const Cluster& cluster, const std::vector<Scenario>& fitting,
                const std::string& scenarios, const std::string& wanted) {
  const std::string list =
      "`ernstfall list scenarios --cluster " + shell_quote_word(cluster.source.string()) + "`";
  if (!fitting.empty())
    return {Errc::usage,
            fmt::format("nothing to run: none of the {} scenarios that fit cluster {} {}; {} says "
                        "which they are",
                        fitting.size(), cluster.name, wanted, list),
            {}};
  const fs::path folder = scenario_folder(cluster, scenarios);
  const std::vector<Objection> all = objections(cluster, scenarios);
  const auto nearest = std::ranges::min_element(all, {}, &Objection::rank);
  std::string why;
  if (nearest != all.end())
    why = fmt::format("; {} comes nearest: {}", nearest->scenario, nearest->why);
  return {Errc::usage,
          fmt::format("nothing to run: none of {} scenarios in {} fits cluster {}{}; {} says why "
                      "of each",
                      all.size(), folder.string(), cluster.name, why, list),
          {}};
}

Status check_accepted_scenarios(const Cluster& cluster, const std::string& scenarios) {
  std::vector<std::string> known;
  for (const fs::path& folder : {scenario_folder(cluster, scenarios), data_folder() / "scenarios"})
    for (const fs::path& file : yaml_files(folder)) known.push_back(file.stem().string());
  const auto check = [&known](const std::string& name, const std::string& place) -> Status {
    if (contains(known, name)) return {};
    return fail_at(Errc::usage, place, "accept: there is no scenario \"{}\"{}", name,
                   yaml::suggestion(name, known));
  };
  for (const AcceptedOutcome& accepted : cluster.accepted)
    ERNSTFALL_CHECK(check(accepted.scenario, accepted.place));
  for (const AcceptedRisk& risk : cluster.accepted_risks)
    if (const Argv parts = split(risk.subject, ':'); parts.size() > 1 && parts.front() != "node")
      ERNSTFALL_CHECK(check(parts.back(), risk.place));
  return {};
}

}  // namespace ernstfall
