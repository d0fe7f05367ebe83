// files_at_risk: goes by the time of each file's last change, on the clock of the node that wrote it.
#include "harness/execution/run/protection/files_at_risk.h"

#include "embedded/run.h"
#include "harness/execution/faults/node_script.h"
#include "harness/execution/run/context.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"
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

// Adds what it finds, and returns the node's time. See changed_files() in flush.sh.
Result<std::int64_t> search(RunContext& run, const std::string& node, std::int64_t from_s,
                            std::int64_t until_s, FilesAtRisk& files, const std::stop_token& stop) {
  const Cluster& cluster = run.cluster;
  const std::string mount = cluster.drbd      ? cluster.drbd->mount
                            : cluster.service ? cluster.service->volume
                                              : "";
  if (mount.empty()) return fail_with(Errc::unsupported, Msg::risk_no_volume);
  const RemoteCommand command{{"sh", "-s", "--", make_token(), mount, std::to_string(from_s),
                               std::to_string(until_s), run_folder(run.id())},
                              node_script({embedded::protection_flush_sh}, "changed_files \"$@\""),
                              kAnswerMaxBytes};
  ERNSTFALL_TRY(const ExecResult said,
                run.nodes.remote(node)->exec(command, run.within(kSearchMax), stop));
  const Argv words = split(said.out, '\0');
  const auto now_s = words.empty() ? std::nullopt : parse_number<std::int64_t>(words.front());
  if (!said.ok() || said.truncated || !now_s) return fail(Errc::io, "{}", said.summary());
  files.paths.insert(words.begin() + 1, words.end());
  files.paths.erase("");
  return *now_s;
}

void search_again(RunContext& run, const std::string& node, FilesAtRisk& files) {
  const std::string primary = ask_primary(run.nodes, {});
  const auto node_time_s = [&files](SteadyTime at) {
    return files.node_time_s + in_seconds(at - files.searched_at);
  };
  const auto found = search(run, primary.empty() ? node : primary,
                            node_time_s(files.cuts.front() - page_cache_time(run.plan)),
                            node_time_s(files.cuts.back()) + kAfterCutS, files, run.stop);
  if (!found) files.problem = message_of(found.error());
}

}  // namespace
}  // namespace at_risk

void note_files_at_risk(RunContext& run, const std::string& node, const std::stop_token& stop) {
  FilesAtRisk found;
  found.searched_at = steady_now();
  const auto now_s =
      at_risk::search(run, node, -at_risk::in_seconds(page_cache_time(run.plan)), 0, found, stop);
  if (!now_s) found.problem = message_of(now_s.error());
  found.node_time_s = now_s.value_or(0);
  const std::lock_guard lock(run.files_at_risk_mutex);
  run.files_at_risk.try_emplace(node, found).first->second.paths.merge(found.paths);
}

void record_files_at_risk(RunContext& run) {
  std::set<std::string> paths;
  Text problem;
  bool was_cut = false;
  for (auto& [node, files] : run.files_at_risk) {
    if (files.cuts.empty()) continue;
    was_cut = true;
    if (files.problem.empty()) at_risk::search_again(run, node, files);
    paths.merge(files.paths);
    problem = clauses(problem, files.problem);
  }
  if (!was_cut) return;
  std::string list;
  Argv first;
  for (const std::string& path : paths) {
    list += path + "\n";
    if (first.size() < at_risk::kNamesInReport)
      first.push_back(elide(path, at_risk::kNameMaxBytes));
  }
  if (const Status written = write_file_atomic(run.folder / "files-at-risk.txt", list, 0600);
      !written)
    problem = clauses(problem, message_of(written.error()));
  run.event(kinds::kFilesAtRisk,
            put_message("problem", problem, {{"count", paths.size()}, {"first", first}}));
}

}  // namespace ernstfall
