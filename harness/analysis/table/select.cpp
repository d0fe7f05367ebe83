// select: goes by what each run recorded of itself.
#include "harness/analysis/table/select.h"

#include "harness/foundation/core/lists.h"

namespace ernstfall {

bool had_primary(const RunSummary& run, const std::string& primary) {
  const std::string& own = run.settings->primary;
  return own.empty() || primary.empty() || own == primary;
}

bool is_made_of(const RunSummary& run, const Scenario& scenario) {
  // A tag only chooses a scenario, so a new one must not cost its earlier runs.
  const auto untagged = [](Environment values) {
    std::erase_if(values,
                  [](const auto& entry) { return entry.first.starts_with("scenario: tags"); });
    return values;
  };
  return run.scenario == scenario.name &&
         untagged(scenario_part(run.settings->values)) ==
             untagged(scenario_environment(scenario_once(scenario)));
}

std::vector<const RunSummary*> proofs_of(const Scenario& scenario,
                                         const std::vector<RunSummary>& past,
                                         const Installed& today) {
  std::map<const RunSettings*, bool> fits;  // hundreds of runs share their settings
  std::vector<const RunSummary*> proofs;
  for (const RunSummary& run : past) {
    if (!run.counts || run.scenario != scenario.name) continue;
    const auto [known, is_new] = fits.try_emplace(run.settings.get());
    if (is_new) known->second = today.is_that_of(run) && is_made_of(run, scenario);
    if (known->second) proofs.push_back(&run);
  }
  return proofs;
}

std::vector<const RunSummary*> forerunners_of(const std::string& scenario,
                                              const std::vector<RunSummary>& past,
                                              const std::string& primary) {
  return newest(past, past.size(), [&](const RunSummary& run) {
    return run.scenario == scenario && had_primary(run, primary);
  });
}

const RunSummary* newest_proof(const std::vector<RunSummary>& past, const std::string& scenario) {
  const auto newest = std::find_if(past.rbegin(), past.rend(), [&scenario](const RunSummary& run) {
    return run.counts && run.scenario == scenario;
  });
  return newest == past.rend() ? nullptr : &*newest;
}

}  // namespace ernstfall
