// status_page: keeps RUNS/index.html up to date. Every command that learns something calls it.
#pragma once

#include "harness/analysis/status/status.h"
#include "harness/foundation/lang/language.h"

namespace ernstfall {

std::filesystem::path status_page_in(const std::filesystem::path& runs);
// For a run or suite whose reports are written again; empty: there is none to link to.
std::filesystem::path status_page_above(const std::filesystem::path& folder);

// Both keep what was seen for later pages. Trouble is printed as a warning.
void remember_check(const std::filesystem::path& runs, const Survey& survey);
void remember_limits(const std::filesystem::path& runs, const LimitsReport& report);

// With the acceptances of today's cluster file.
Risks standing_risks(const std::filesystem::path& runs, const RunTable& table,
                     const Cluster& cluster);
ClusterStatus status_now(const std::filesystem::path& runs, const RunTable& table);
// Writes index.html and index.md for all clusters of the folder, and trend-CLUSTER.html for each.
Result<StatusOfAll> write_status_pages(const std::filesystem::path& runs, Language language);
// The same for a command with another purpose: a page that cannot be written is only a warning.
void refresh_status(const std::filesystem::path& runs, Language language);

}  // namespace ernstfall
