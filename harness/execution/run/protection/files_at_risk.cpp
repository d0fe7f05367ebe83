// files_at_risk: goes by the time of each file's last change, on the clock of the node that wrote it.
#include "harness/execution/run/protection/files_at_risk.h"

#include "embedded/run.h"
#include "harness/execution/faults/node_script.h"
#include "harness/execution/run/context.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/stored_cluster.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace at_risk {
namespace {

constexpr Nanos kSearchMax = std::chrono::minutes(5);  // scaled
// A node may go on writing until a cut takes effect, or until it is given up.
constexpr std::int64_t kAfterCutS = 10;
constexpr std::size_t kAnswerMaxBytes = 64U << 20U;
constexpr std::size_t kNamesInReport = 30;
constexpr std::size_t kNameMaxBytes = 500;

std::int64_t in_seconds(Nanos time) {
  return time / std::chrono::seconds(1);
}

struct Period {  // as changed_files() in flush.sh takes it
  std::int64_t from_s = 0;
  std::int64_t until_s = 0;
};

// Adds what it finds, and returns the node's time.
Result<std::int64_t> search(const NodeSet& nodes, const std::string& run_id,
                            const std::string& node, Period period, ExposedFiles& files,
                            const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const std::string mount = cluster.drbd      ? cluster.drbd->mount
                            : cluster.service ? cluster.service->volume
                                              : "";
  if (mount.empty()) return fail_with(Errc::unsupported, Msg::risk_no_volume);
  const RemoteCommand command{{"sh", "-s", "--", make_token(), mount, std::to_string(period.from_s),
                               std::to_string(period.until_s), run_folder(run_id)},
                              node_script({embedded::protection_flush_sh}, "changed_files \"$@\""),
                              kAnswerMaxBytes};
  ERNSTFALL_TRY(
      const ExecResult said,
      nodes.remote(node)->exec(command, Deadline::after(cluster.scaled(kSearchMax)), stop));
  const Argv words = split(said.out, '\0');
  const bool has_searched = said.ok() && !said.truncated && words.size() > 1 && words[1] == mount;
  const auto now_s = has_searched ? parse_number<std::int64_t>(words.front()) : std::nullopt;
  if (!now_s) return fail(Errc::io, "{}", said.summary());
  files.paths.insert(words.begin() + 2, words.end());
  files.paths.erase("");
  return *now_s;
}

std::string with_volume_now(const NodeSet& nodes, const std::string& before) {
  const std::string primary = ask_primary(nodes, {});
  return primary.empty() ? before : primary;
}

void search_again(RunContext& run, const std::string& node, ExposedFiles& files) {
  const auto node_time_s = [&files](SteadyTime at) {
    return files.node_time_s + in_seconds(at - files.searched_at);
  };
  const Period period{node_time_s(files.cuts.front() - page_cache_time(run.plan)),
                      node_time_s(files.cuts.back()) + kAfterCutS};
  const auto found =
      search(run.nodes, run.id(), with_volume_now(run.nodes, node), period, files, run.stop);
  if (!found) files.problem = message_of(found.error());
}

// A run may have several cuts, so what the file has already stays.
FilesAtRisk store(const std::filesystem::path& run_folder, ExposedFiles files) {
  const std::filesystem::path path = run_folder / kFilesAtRiskFile;
  for (const std::string& known : split(read_file(path, kAnswerMaxBytes).value_or(""), '\n'))
    if (!known.empty()) files.paths.insert(known);
  FilesAtRisk stored{files.paths.size(), {}, files.problem};
  std::string list;
  for (const std::string& one : files.paths) {
    list += one + "\n";
    if (stored.first.size() < kNamesInReport) stored.first.push_back(elide(one, kNameMaxBytes));
  }
  if (const Status written = write_file_atomic(path, list, kPrivateMode); !written)
    stored.problem = clauses(stored.problem, message_of(written.error()));
  return stored;
}

}  // namespace
}  // namespace at_risk

void note_files_at_risk(RunContext& run, const std::string& node, const std::stop_token& stop) {
  ExposedFiles found;
  found.searched_at = steady_now();
  const auto now_s = at_risk::search(
      run.nodes, run.id(), node, {-at_risk::in_seconds(page_cache_time(run.plan)), 0}, found, stop);
  if (!now_s) found.problem = message_of(now_s.error());
  found.node_time_s = now_s.value_or(0);
  const std::lock_guard lock(run.files_at_risk_mutex);
  run.files_at_risk.try_emplace(node, found).first->second.paths.merge(found.paths);
}

void record_files_at_risk(RunContext& run) {
  ExposedFiles all;
  bool was_cut = false;
  for (auto& [node, files] : run.files_at_risk) {
    if (files.cuts.empty()) continue;
    was_cut = true;
    if (files.problem.empty()) at_risk::search_again(run, node, files);
    all.paths.merge(files.paths);
    all.problem = clauses(all.problem, files.problem);
  }
  if (was_cut) run.event(kinds::kFilesAtRisk, json_of(at_risk::store(run.folder, std::move(all))));
}

// The flushing may have failed, so the whole time of the page cache counts.
FilesAtRisk list_files_of_late_cut(const NodeSet& nodes, const JournalState& run,
                                   const LateCut& cut, const std::filesystem::path& run_folder) {
  const Json before = run.before();
  const Nanos cached = page_cache_time(json_text_at(before, {cut.node.c_str(), "sysctls"}) + "\n" +
                                       json_text_at(before, {cut.node.c_str(), "mounts"}));
  const std::string node = at_risk::with_volume_now(nodes, cut.node);
  const std::time_t now_s = unix_now_s();
  const at_risk::Period period{cut.after_s - at_risk::in_seconds(cached) - now_s,
                               std::min<std::int64_t>(0, cut.by_s + at_risk::kAfterCutS - now_s)};
  ExposedFiles files;
  if (const auto found = at_risk::search(nodes, run.run_id, node, period, files, {}); !found)
    files.problem = message_of(found.error());
  return at_risk::store(run_folder, std::move(files));
}

}  // namespace ernstfall
