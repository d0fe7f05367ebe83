// remembered: opens the memory of a folder of runs, and writes its trend.
#include "harness/commands/results/remembered.h"

#include "harness/commands/output.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/files.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

Result<Remembered> recall_all(Memory& memory, const fs::path& runs, const std::string& cluster) {
  const fs::path folder = runs.has_filename() ? runs : runs.parent_path();
  warn_on(memory.also(folder.parent_path() / kAssessmentFolder, cluster));
  return memory.recall(cluster);
}

}  // namespace

Result<Memory> open_memory(const fs::path& runs) {
  auto memory = Memory::open(runs);
  if (memory && !memory->problem().empty()) fmt::print(stderr, "!  {}\n", memory->problem());
  return memory;
}

Result<TrendReport> trend_in(Memory& memory, const fs::path& runs, const std::string& cluster) {
  ERNSTFALL_TRY(const Remembered known, recall_all(memory, runs, cluster));
  return trend_of(cluster, known.runs, known.nights, known.thresholds, format_utc(wall_now()));
}

Result<fs::path> write_trend_page(const fs::path& runs, const TrendReport& trend,
                                  Language language) {
  const fs::path path = runs / ("trend-" + trend.cluster + ".html");
  ERNSTFALL_CHECK(write_file_atomic(path, render(trend, {Format::html, language})));
  return path;
}

Result<Remembered> recall(const fs::path& runs, const std::string& cluster) {
  ERNSTFALL_TRY(Memory memory, open_memory(runs));
  return recall_all(memory, runs, cluster);
}

Result<fs::path> write_trend(const fs::path& runs, const std::string& cluster, Language language) {
  ERNSTFALL_TRY(Memory memory, open_memory(runs));
  ERNSTFALL_TRY(const TrendReport trend, trend_in(memory, runs, cluster));
  return write_trend_page(runs, trend, language);
}

}  // namespace ernstfall
