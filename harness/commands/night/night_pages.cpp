// night_pages: the emergency page goes into the folder of runs.
#include "harness/commands/night/night_pages.h"

#include "harness/foundation/core/files.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/cluster/stored_cluster.h"
#include "reports/pages/emergency.h"
#include "reports/render.h"

namespace ernstfall {

Status renew_emergency_page(const Cluster& cluster, const LintReport& check,
                            const std::vector<RunSummary>& past, const std::filesystem::path& runs,
                            Language language) {
  if (check.situation.primary.empty() || check.situation.is_outage()) return {};
  const Document page = emergency_page(cluster, check, past, format_utc(wall_now()));
  const std::string stem = runs / emergency_page_stem(cluster);
  ERNSTFALL_CHECK(
      write_file_atomic(stem + ".txt", write_console(page, false, language), kPrivateMode));
  return write_file_atomic(stem + ".html", write_html(page, language), kPrivateMode);
}

}  // namespace ernstfall
