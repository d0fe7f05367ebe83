// remembered: opens the memory of a folder of runs.
#include "harness/commands/results/remembered.h"

#include "harness/commands/output.h"
#include "harness/foundation/core/files.h"

namespace ernstfall {

namespace fs = std::filesystem;

Result<Memory> open_memory(const fs::path& runs, bool dry_run) {
  auto memory = Memory::open(runs, dry_run);
  if (memory && !memory->problem().empty()) fmt::print(stderr, "!  {}\n", memory->problem());
  return memory;
}

Result<RunTable> recall(const fs::path& runs, const std::string& cluster, fs::path assessment,
                        bool dry_run) {
  ERNSTFALL_TRY(Memory memory, open_memory(runs, dry_run));
  return recall(memory, runs, cluster, std::move(assessment));
}

Result<RunTable> recall(Memory& memory, const fs::path& runs, const std::string& cluster,
                        fs::path assessment) {
  if (assessment.empty())
    assessment =
        (runs.has_filename() ? runs : runs.parent_path()).parent_path() / kAssessmentFolder;
  warn_on(memory.also(assessment, cluster));
  return memory.recall(cluster);
}

std::vector<RunSummary> past_runs(const fs::path& runs, const std::string& cluster, bool dry_run) {
  auto table = recall(runs, cluster, {}, dry_run);
  warn_on(table);
  return table ? std::move(table->runs) : std::vector<RunSummary>();
}

}  // namespace ernstfall
