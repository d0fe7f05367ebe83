// stored_cluster: a twin is written only where it differs from the masked file.
#include "harness/input/cluster/stored_cluster.h"

#include "harness/foundation/core/files.h"
#include "harness/input/cluster/step_secrets.h"

namespace ernstfall {

std::filesystem::path private_twin(const std::filesystem::path& file) {
  return file.parent_path() / ("private-" + file.filename().string());
}

void remove_private_twins(const std::filesystem::path& folder) {
  std::error_code ignored;
  for (const char* name : {"cluster.yaml", "scenario.yaml", "journal.jsonl"})
    std::filesystem::remove(private_twin(folder / name), ignored);
}

Cluster with_masked_steps(Cluster cluster) {
  const Argv public_words = public_words_of(cluster);
  for (Node& node : cluster.nodes)
    for (Argv* command : {&node.power.on, &node.power.off, &node.power.status})
      *command = mask_command(*command, public_words, kStoredMask).words;
  if (!cluster.runbook) return cluster;
  Runbook& runbook = *cluster.runbook;
  for (auto* steps : {&runbook.steps, &runbook.restore, &runbook.repair})
    mask_for_storing(*steps, public_words);
  return cluster;
}

Status store_cluster(const std::filesystem::path& folder, const Cluster& cluster) {
  const std::filesystem::path file = folder / "cluster.yaml";
  const std::string whole = dump_cluster(cluster);
  const std::string masked = dump_cluster(with_masked_steps(cluster));
  if (whole != masked) ERNSTFALL_CHECK(write_file_atomic(private_twin(file), whole, kPrivateMode));
  return write_file_atomic(file, masked);
}

Result<Cluster> load_whole_cluster(const std::filesystem::path& folder) {
  const std::filesystem::path file = folder / "cluster.yaml";
  Result<Cluster> whole = read_file(private_twin(file)).and_then([&file](const std::string& text) {
    return parse_cluster(text, file);
  });
  return whole ? whole : load_cluster(file);
}

}  // namespace ernstfall
