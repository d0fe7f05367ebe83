// remembered: opens the memory of a folder of runs, and writes its trend.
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

Result<fs::path> write_trend_page(const fs::path& runs, const TrendReport& trend,
                                  Language language) {
  const fs::path path = runs / ("trend-" + trend.cluster + ".html");
  ERNSTFALL_CHECK(write_file_atomic(path, render(trend, {Format::html, language})));
  return path;
}

}  // namespace ernstfall
