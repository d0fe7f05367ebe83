// stored_scenario: only an operator's steps can hold a secret.
#include "harness/input/scenario/stored_scenario.h"

#include "harness/foundation/core/files.h"
#include "harness/input/cluster/step_secrets.h"
#include "harness/input/cluster/stored_cluster.h"
#include "harness/input/scenario/scenario_keys.h"

namespace ernstfall {

namespace {

// Earlier releases stored parameters that a scenario file may no longer have.
Result<Scenario> parse_stored_scenario(const std::string& text, const std::filesystem::path& file,
                                       Catalogue catalogue) {
  for (const RemovedParam& removed : kRemovedParams)
    for (auto* entries : {&catalogue.faults, &catalogue.probes})
      for (CatalogueEntry& entry : *entries)
        entry.params.push_back({removed.name, ParamValue::Kind::text, "", false, ""});
  ERNSTFALL_TRY(Scenario scenario, parse_scenario(text, file, catalogue));
  for (FaultStep& step : scenario.faults) step.params.erase("pause_max");
  for (ProbeSpec& probe : scenario.probes)
    if (const auto direct = probe.params.extract("direct");
        direct && !direct.mapped().text.empty()) {
      // The parameter became a probe of the same family.
      probe.probe = split(probe.probe, '.').front() + "." + direct.key();
      probe.on = direct.mapped().text;
    }
  return scenario;
}

}  // namespace

Scenario with_masked_steps(Scenario scenario, const Argv& public_words) {
  if (!scenario.attended) return scenario;
  Operator& attended = *scenario.attended;
  for (auto* steps : {&attended.steps, &attended.then, &attended.restore, &attended.repair})
    mask_for_storing(*steps, public_words);
  return scenario;
}

Status store_suite_scenario(const std::filesystem::path& folder, const Scenario& scenario,
                            const Cluster& cluster) {
  const std::filesystem::path file = folder / "scenario.yaml";
  const std::string whole = dump_scenario(scenario);
  const std::string masked = dump_scenario(with_masked_steps(scenario, public_words_of(cluster)));
  if (whole != masked) ERNSTFALL_CHECK(write_file_atomic(private_twin(file), whole, kPrivateMode));
  return write_file_atomic(file, masked);
}

Result<Scenario> load_stored_scenario(const std::filesystem::path& folder,
                                      const Catalogue& catalogue) {
  const std::filesystem::path file = folder / "scenario.yaml";
  ERNSTFALL_TRY(const std::string text, yaml::read_config(file));
  return parse_stored_scenario(text, file, catalogue);
}

Result<Scenario> load_whole_scenario(const std::filesystem::path& folder,
                                     const Catalogue& catalogue) {
  const std::filesystem::path file = folder / "scenario.yaml";
  const Result<std::string> whole = read_file(private_twin(file));
  return whole ? parse_stored_scenario(*whole, file, catalogue)
               : load_stored_scenario(folder, catalogue);
}

}  // namespace ernstfall
