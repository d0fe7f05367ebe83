// run_folder: creates run folders, keeps their locks, and finds runs that still owe an undo.
#include "harness/execution/run/run_folder.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <nlohmann/json.hpp>
#include <set>

#include "harness/execution/inject/journal.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/input/cluster/step_secrets.h"
#include "harness/input/cluster/stored_cluster.h"
#include "harness/input/scenario/stored_scenario.h"

namespace ernstfall {

namespace fs = std::filesystem;
using nlohmann::json;

Result<fs::path> create_run_folder(const fs::path& runs_root, const Cluster& cluster,
                                   const Scenario& scenario, std::uint64_t seed,
                                   const RunClock& clock) {
  const std::string stem = format_utc_compact(clock.wall_base) + "-" + scenario.name;
  ERNSTFALL_TRY(const fs::path folder, make_unique_folder(runs_root, stem));
  const json meta{{"schema_version", 1},
                  {"run_id", folder.filename().string()},
                  {"scenario", scenario.name},
                  {"cluster", cluster.name},
                  {"seed", seed},
                  {"started", format_utc(clock.wall_base)},
                  {"program_version", ERNSTFALL_VERSION}};
  ERNSTFALL_CHECK(
      write_file_atomic(folder / "scenario.yaml",
                        dump_scenario(with_masked_steps(scenario, public_words_of(cluster)))));
  ERNSTFALL_CHECK(store_cluster(folder, cluster));
  ERNSTFALL_CHECK(write_file_atomic(folder / "meta.json", meta.dump(2) + "\n"));
  // A full disk must not keep anybody from taking this lock later.
  ERNSTFALL_CHECK(FileLock::try_lock(healing_lock_path(folder)));
  ERNSTFALL_CHECK(point_latest(folder));
  return folder;
}

Result<std::optional<FileLock>> FileLock::try_lock(const fs::path& path) {
  Fd fd(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644));
  if (!fd.valid()) return tl::unexpected(errno_error(path, "cannot open the lock"));
  if (::flock(fd.get(), LOCK_EX | LOCK_NB) == 0)
    return std::optional<FileLock>(FileLock(std::move(fd)));
  if (errno == EWOULDBLOCK) return std::optional<FileLock>();
  return tl::unexpected(errno_error(path, "cannot lock"));
}

Status FileLock::note(std::string_view text) const {
  if (::ftruncate(fd_.get(), 0) == 0 &&
      ::pwrite(fd_.get(), text.data(), text.size(), 0) == static_cast<ssize_t>(text.size()))
    return {};
  return tl::unexpected(errno_error("", "cannot write to a lock"));
}

fs::path run_lock_path(const fs::path& run_folder) {
  return run_folder / "lock";
}

fs::path healing_lock_path(const fs::path& run_folder) {
  return run_folder / "healing.lock";
}

Result<fs::path> cluster_lock_path(const Cluster& cluster, std::string_view what) {
  ERNSTFALL_TRY(const fs::path cache, cache_folder());
  const fs::path folder = cache / "locks";
  ERNSTFALL_CHECK(make_directories(folder));
  std::string file;
  for (const char c : cluster.name) file += c == '/' ? '_' : c;
  std::vector<std::string> addresses;
  for (const Node& node : cluster.nodes) addresses.push_back(node.address);
  std::sort(addresses.begin(), addresses.end());
  return folder /
         fmt::format("{}-{}{}.lock", file, sha256_hex(join(addresses, "\n")).substr(0, 8), what);
}

namespace {

// The journal's first line may be the damaged one.
std::string cluster_of(const fs::path& run, const JournalState& state) {
  if (!state.cluster.empty()) return state.cluster;
  return text_of(read_json(run / "meta.json").value_or(Json()), "cluster");
}

// Parsing years of journals before each run takes minutes. So a file lists those that owed nothing,
// each with its stamps: a journal that has changed since is parsed again.
constexpr const char* kSettledFile = "settled-runs";
constexpr std::size_t kParsedBeforeListing = 50;

class OwingRuns {
 public:
  OwingRuns(const fs::path& root, const std::string& cluster, bool watched_too)
      : root_(root), cluster_(cluster), watched_too_(watched_too) {}

  std::vector<fs::path> find() && {
    const std::vector<std::string> lines =
        split(read_file(root_ / kSettledFile).value_or(""), '\n');
    listed_ = {lines.begin(), lines.end()};
    look_in(root_, {});
    // Only whoever looks after runs writes the list, so that a dry run does not.
    if (watched_too_ && newly_settled_ >= kParsedBeforeListing)
      static_cast<void>(write_file_atomic(root_ / kSettledFile, settled_));
    return std::move(owing_);
  }

 private:
  void look_in(const fs::path& folder, const std::string& prefix) {
    std::error_code ec;
    for (const fs::directory_entry& entry : fs::directory_iterator(folder, ec)) {
      if (entry.is_symlink() || !entry.is_directory()) continue;
      const std::string name = prefix + entry.path().filename().string();
      if (is_suite_folder(entry.path()))
        look_in(entry.path(), name + "/");
      else
        look_at(entry.path(), journal_stamp(entry.path()) + " " + name);
    }
  }

  void look_at(const fs::path& run, const std::string& line) {
    if (!listed_.contains(line)) {
      const auto state = read_journal(run);
      if (!state) return;
      const bool died_damaged = !state->damaged_lines.empty() && !state->lock_owner.empty();
      const bool is_unhealed = state->has_open_undo() || died_damaged;
      if (is_unhealed || state->is_watched()) {
        if ((is_unhealed || watched_too_) && cluster_of(run, *state) == cluster_)
          owing_.push_back(run);
        return;
      }
      if (!state->ended) return;
      ++newly_settled_;
    }
    settled_ += line + "\n";
  }

  const fs::path& root_;
  const std::string& cluster_;
  bool watched_too_;
  std::set<std::string> listed_;
  std::string settled_;
  std::size_t newly_settled_ = 0;
  std::vector<fs::path> owing_;
};

std::vector<fs::path> find_runs(const fs::path& runs_root, const std::string& cluster,
                                bool watched_too) {
  const fs::path root = fs::absolute(runs_root);
  return OwingRuns(is_suite_folder(root) ? root.parent_path() : root, cluster, watched_too).find();
}

}  // namespace

std::vector<fs::path> unhealed_runs(const fs::path& runs_root, const std::string& cluster) {
  return find_runs(runs_root, cluster, false);
}

std::vector<fs::path> runs_to_look_after(const fs::path& runs_root, const std::string& cluster) {
  return find_runs(runs_root, cluster, true);
}

std::string find_unhealed_run(const fs::path& runs_root, const std::string& cluster) {
  const std::vector<fs::path> runs = unhealed_runs(runs_root, cluster);
  return runs.empty() ? std::string() : runs.front().string();
}

Status check_healed(const fs::path& runs_root, const std::string& cluster) {
  const std::string run = find_unhealed_run(runs_root, cluster);
  if (run.empty()) return {};
  return fail(Errc::unreachable,
              "an earlier run may have left this cluster broken; first run: ernstfall heal {}",
              shell_quote_word(run));
}

std::filesystem::path run_to_heal(const std::filesystem::path& folder, const Cluster& cluster) {
  if (!is_suite_folder(folder)) return folder;
  const std::string owed = find_unhealed_run(folder, cluster.name);
  std::error_code ec;
  const auto latest = std::filesystem::canonical(folder / "latest", ec);
  return !owed.empty() ? std::filesystem::path(owed) : ec ? folder : latest;
}

}  // namespace ernstfall
