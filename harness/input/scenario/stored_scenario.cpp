// stored_scenario: only an operator's steps can hold a secret.
#include "harness/input/scenario/stored_scenario.h"

#include "harness/foundation/core/files.h"
#include "harness/input/cluster/step_secrets.h"
#include "harness/input/cluster/stored_cluster.h"

namespace ernstfall {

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

Result<Scenario> load_whole_scenario(const std::filesystem::path& folder,
                                     const Catalogue& catalogue) {
  const std::filesystem::path file = folder / "scenario.yaml";
  const Result<std::string> whole = read_file(private_twin(file));
  return whole ? parse_scenario(*whole, file, catalogue) : load_scenario(file, catalogue);
}

}  // namespace ernstfall
