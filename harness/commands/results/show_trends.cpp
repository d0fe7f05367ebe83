// show_trends: prints the status of each cluster in a folder of runs, and writes its pages.
#include "harness/commands/results/show_trends.h"

#include "harness/commands/results/remembered.h"
#include "harness/commands/results/status_page.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

// The clusters that are asked for.
Result<std::vector<std::string>> clusters_asked_for(const TrendRequest& arguments, Memory& memory) {
  ERNSTFALL_TRY(std::vector<std::string> names, memory.clusters());
  if (names.empty())
    return fail_at(Errc::usage, arguments.runs, "holds no finished run or nightly run");
  const std::string known = join(names, ", ");
  if (!arguments.name.empty()) {
    if (std::find(names.begin(), names.end(), arguments.name) == names.end())
      return fail_at(Errc::usage, arguments.runs, "no results for cluster {}; found {}",
                     arguments.name, known);
    names = {arguments.name};
  }
  if (names.size() > 1 && !arguments.writes_page())
    return fail_at(Errc::usage, arguments.runs, "expected --name with one of {}", known);
  return names;
}

}  // namespace

Status show_trends(const TrendRequest& arguments) {
  std::error_code ec;
  if (!std::filesystem::is_directory(arguments.runs, ec))
    return fail_at(Errc::usage, arguments.runs, "no such folder");
  ERNSTFALL_TRY(Memory memory, open_memory(arguments.runs));
  ERNSTFALL_TRY(const std::vector<std::string> names, clusters_asked_for(arguments, memory));
  if (!arguments.writes_page()) {
    ERNSTFALL_TRY(const RunTable past, recall(memory, arguments.runs, names.front()));
    arguments.output.print(status_now(arguments.runs, past));
    return {};
  }
  ERNSTFALL_TRY(const StatusOfAll all,
                write_status_pages(arguments.runs, arguments.output.language));
  for (const auto* list : {&all.clusters, &all.staging_copies})
    for (const ClusterStatus& status : *list)
      if (contains(names, status.trend.cluster)) arguments.output.print(status);
  fmt::print(stderr, "{}\n", (std::filesystem::path(arguments.runs) / "index.html").string());
  return {};
}

}  // namespace ernstfall
