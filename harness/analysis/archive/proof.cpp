// proof: by what a run recorded of itself.
#include "harness/analysis/archive/proof.h"

namespace ernstfall {
namespace {

constexpr std::string_view kVersion = "version: ";

}  // namespace

Versions versions_of_run(const RunSummary& run) {
  Versions versions;
  for (const auto& [key, value] : run.settings->values)
    if (key.starts_with(kVersion)) versions[key.substr(kVersion.size())] = value;
  versions.erase("ernstfall");  // not part of the cluster
  return versions;
}

std::vector<SettingChange> versions_that_differ(const Versions& before, const Versions& now) {
  std::vector<SettingChange> changes;
  for (const auto& [what, version] : now)
    if (const auto known = before.find(what); known != before.end() && known->second != version)
      changes.push_back({what, known->second, version});
  return changes;
}

Versions newest_versions(const std::vector<RunSummary>& past) {
  for (auto run = past.rbegin(); run != past.rend(); ++run)
    if (Versions versions = versions_of_run(*run); !versions.empty()) return versions;
  return {};
}

std::vector<const RunSummary*> Proofs::of(const Scenario& scenario) const {
  const SameScenario is_same(scenario);
  std::vector<const RunSummary*> proofs;
  for (const RunSummary& run : past_)
    if (run.counts && is_same(run.scenario, run.settings->values) &&
        versions_that_differ(versions_of_run(run), today_).empty())
      proofs.push_back(&run);
  return proofs;
}

}  // namespace ernstfall
