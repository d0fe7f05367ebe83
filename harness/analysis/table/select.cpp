// select: goes by what each run recorded of itself.
#include "harness/analysis/table/select.h"

namespace ernstfall {
namespace {

// A version that only one side has does not count: a node may have been down.
bool versions_agree(const Versions& before, const Versions& now) {
  return std::ranges::all_of(now, [&before](const auto& version) {
    const auto known = before.find(version.first);
    return known == before.end() || known->second == version.second;
  });
}

}  // namespace

Versions versions_of_run(const RunSummary& run) {
  const Environment& values = run.settings->values;
  Versions versions;
  for (auto at = values.lower_bound(std::string(kVersionKey));
       at != values.end() && at->first.starts_with(kVersionKey); ++at)
    versions[at->first.substr(kVersionKey.size())] = at->second;
  versions.erase("ernstfall");  // not part of the cluster
  return versions;
}

Versions newest_versions(const std::vector<RunSummary>& past) {
  for (auto run = past.rbegin(); run != past.rend(); ++run)
    if (Versions versions = versions_of_run(*run); !versions.empty()) return versions;
  return {};
}

bool had_primary(const RunSummary& run, const std::string& primary) {
  const std::string& own = run.settings->primary;
  return own.empty() || primary.empty() || own == primary;
}

bool is_made_of(const RunSummary& run, const Scenario& scenario) {
  return run.scenario == scenario.name &&
         scenario_part(run.settings->values) == scenario_environment(scenario_once(scenario));
}

std::vector<const RunSummary*> proofs_of(const Scenario& scenario,
                                         const std::vector<RunSummary>& past,
                                         const Versions& today) {
  std::map<const RunSettings*, bool> fits;  // hundreds of runs share their settings
  std::vector<const RunSummary*> proofs;
  for (const RunSummary& run : past) {
    if (!run.counts || run.scenario != scenario.name) continue;
    const auto [known, is_new] = fits.try_emplace(run.settings.get());
    if (is_new)
      known->second = versions_agree(versions_of_run(run), today) && is_made_of(run, scenario);
    if (known->second) proofs.push_back(&run);
  }
  return proofs;
}

const RunSummary* newest_proof(const std::vector<RunSummary>& past, const std::string& scenario) {
  const auto newest = std::find_if(past.rbegin(), past.rend(), [&scenario](const RunSummary& run) {
    return run.counts && run.scenario == scenario;
  });
  return newest == past.rend() ? nullptr : &*newest;
}

}  // namespace ernstfall
