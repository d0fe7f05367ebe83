// status_page: reads all that a folder of runs knows, and writes its pages.
#include "harness/commands/results/status_page.h"

#include "harness/analysis/table/read_rows.h"
#include "harness/analysis/twin/twin.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/output.h"
#include "harness/commands/results/remembered.h"
#include "harness/execution/run/run_folder.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace status_files {
namespace {

namespace fs = std::filesystem;

fs::path real_path(const fs::path& path) {
  std::error_code ec;
  return fs::weakly_canonical(fs::absolute(path, ec), ec);
}

}  // namespace
}  // namespace status_files

std::filesystem::path status_page_in(const std::filesystem::path& runs) {
  return status_files::real_path(runs) / "index.html";
}

std::filesystem::path status_page_above(const std::filesystem::path& folder) {
  const std::filesystem::path parent = status_files::real_path(folder).parent_path();
  for (const std::filesystem::path& runs : {parent, parent.parent_path()})
    if (!file_stamp(status_page_in(runs)).empty() && !file_stamp(runs / "index.md").empty())
      return status_page_in(runs);
  return {};
}

void remember_check(const std::filesystem::path& runs, const Survey& survey) {
  // If no member answers, it may be this machine that is offline.
  const auto& members = survey.check->situation.state.members;
  if (!members.empty() && std::ranges::none_of(members, &outage::Member::is_up)) return;
  LastSeen seen = read_last_seen(runs, survey.cluster.name);
  seen.findings = risks_of_check(survey, seen.findings);
  seen.checked_utc = survey.utc;
  seen.accepted = survey.cluster.accepted_risks;
  warn_on(make_directories(runs).and_then(
      [&] { return write_last_seen(runs, survey.cluster.name, seen); }));
}

void remember_limits(const std::filesystem::path& runs, const LimitsReport& report) {
  LastSeen seen = read_last_seen(runs, report.cluster);
  seen.limits = report.limits;
  seen.limits_utc = report.read_utc;
  seen.accepted = report.accepted_risks;
  warn_on(write_last_seen(runs, report.cluster, seen));
}

Risks standing_risks(const std::filesystem::path& runs, const RunTable& table,
                     const Cluster& cluster) {
  LastSeen seen = read_last_seen(runs, cluster.name);
  seen.accepted = cluster.accepted_risks;
  return risks_of_cluster(table, seen, format_utc(wall_now())).standing;
}

ClusterStatus status_now(const std::filesystem::path& runs, const RunTable& table) {
  const bool may_owe = contains(table.runs, &RunSummary::verdict, RunVerdict::dirty);
  return status_of({table, format_utc(wall_now()), read_last_seen(runs, table.cluster), runs,
                    may_owe ? find_unhealed_run(runs, table.cluster) : "",
                    [](const auto& folders) { return rows_of_folders(folders, catalogue()); }});
}

Result<StatusOfAll> write_status_pages(const std::filesystem::path& runs, Language language) {
  const std::filesystem::path folder = status_files::real_path(runs);
  ERNSTFALL_TRY(Memory memory, open_memory(folder));
  ERNSTFALL_TRY(Argv names, memory.clusters());
  for (const std::string& name : clusters_last_seen(folder)) add_once(names, name);
  StatusOfAll all;
  const auto write = [&](const auto& report, const std::string& name, Format format) {
    const View view{.format = format, .language = language, .folder = folder};
    return write_file_atomic(folder / name, write_page(page_of(report, view), view));
  };
  for (const std::string& name : names) {
    ERNSTFALL_TRY(const RunTable table, recall(memory, folder, name));
    const bool is_copy = std::ranges::any_of(
        names, [&name](const std::string& cluster) { return is_twin_name(name, cluster); });
    const ClusterStatus& status =
        (is_copy ? all.staging_copies : all.clusters).emplace_back(status_now(folder, table));
    ERNSTFALL_CHECK(write(status, own_page_of(name), Format::html));
  }
  if (names.empty()) return all;
  ERNSTFALL_CHECK(write(all, "index.md", Format::markdown));
  ERNSTFALL_CHECK(write(all, "index.html", Format::html));
  return all;
}

void refresh_status(const std::filesystem::path& runs, Language language) {
  warn_on(write_status_pages(runs, language));
}

}  // namespace ernstfall
