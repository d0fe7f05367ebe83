// in_progress: reports who holds a lock.
#include "harness/execution/run/guards/in_progress.h"

#include <unistd.h>

#include <algorithm>

#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

constexpr std::uint64_t kMaxNoteBytes = 64U << 10U;

// ", since 17:20:03 UTC": a run's name begins with its time, as in 20261224T172003Z-kill-prod.
std::string since(std::string_view run_id) {
  constexpr std::string_view kStamp = "00000000T000000Z-";
  const auto fits = [](char wanted, char c) {
    return wanted == '0' ? c >= '0' && c <= '9' : c == wanted;
  };
  if (run_id.size() < kStamp.size() ||
      !std::equal(kStamp.begin(), kStamp.end(), run_id.begin(), fits))
    return {};
  return fmt::format(", since {}:{}:{} UTC", run_id.substr(9, 2), run_id.substr(11, 2),
                     run_id.substr(13, 2));
}

}  // namespace

Status note_run(const FileLock& cluster_lock, const std::filesystem::path& run_folder) {
  return cluster_lock.note(fmt::format("{}\n{}\n", ::getpid(), run_folder.string()));
}

Status check_nobody_runs(const Cluster& cluster) {
  ERNSTFALL_TRY(const std::filesystem::path path, cluster_lock_path(cluster));
  ERNSTFALL_TRY(const auto lock, FileLock::try_lock(path));
  if (lock) return {};
  const std::vector<std::string> note = split(read_file(path, kMaxNoteBytes).value_or(""), '\n');
  // A run that just started has not written its note yet.
  if (note.size() < 2) return fail(Errc::busy, "{} on cluster {}", kAnotherRun, cluster.name);
  const std::filesystem::path folder = note[1];
  const std::string run = folder.filename().string();
  return fail(Errc::busy,
              "{} on cluster {}: {}{}; watch it: tail -f {}; end it, and have its fault undone: "
              "kill -INT {}",
              kAnotherRun, cluster.name, run, since(run),
              shell_quote_word((folder / "journal.jsonl").string()), note[0]);
}

Error run_from_elsewhere(const std::string& cluster, const std::string& owner) {
  return Error{Errc::busy,
               fmt::format("{} on cluster {}: {}{}; Ctrl-C there ends it, and undoes its fault. If "
                           "it was killed, the nodes forget it within two minutes; then: ernstfall "
                           "heal",
                           kAnotherRun, cluster, owner, since(owner)),
               {}};
}

}  // namespace ernstfall
