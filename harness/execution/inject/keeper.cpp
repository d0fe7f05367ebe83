// keeper: arming, heartbeat, and the loop of the local dead-man.
#include "harness/execution/inject/keeper.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <nlohmann/json.hpp>

#include "harness/execution/inject/journal.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/process/process.h"

namespace ernstfall {
namespace {

using nlohmann::json;
namespace fs = std::filesystem;

constexpr Nanos kKeeperStartMax = std::chrono::seconds(20);  // scaled
constexpr Nanos kHeartbeatPeriod = std::chrono::seconds(1);
constexpr Nanos kHeartbeatLook = std::chrono::milliseconds(250);
// Without a heartbeat for this long the harness may have ended. Until then, skip reading its
// journal, which can be large.
constexpr Nanos kHeartbeatMissed = 3 * kHeartbeatPeriod;
// Between the end of the harness's permission to act and the keeper's beginning.
constexpr Nanos kHandOver = 2 * kHeartbeatPeriod;

fs::path armed_path(const fs::path& run) {
  return run / "keeper.json";
}
fs::path heartbeat_path(const fs::path& run) {
  return run / "heartbeat";
}

// The steady clock counts from boot on Linux, so two processes of one machine can compare it.
std::int64_t steady_ns() {
  return steady_now().time_since_epoch().count();
}

struct ArmedRecord {
  int pid = 0;
  std::uint64_t start_ticks = 0;
};

Result<ArmedRecord> read_armed(const fs::path& run) {
  ERNSTFALL_TRY(const std::string text, read_file(armed_path(run), 4096));
  try {
    const json record = json::parse(text);
    return ArmedRecord{record.at("pid").get<int>(), record.at("start_ticks").get<std::uint64_t>()};
  } catch (const json::exception& error) {
    return fail_at(Errc::corrupt, armed_path(run).string(), "{}", error.what());
  }
}

class LocalKeeper final : public Keeper {
 public:
  LocalKeeper(fs::path run, ArmedRecord armed, Nanos timeout)
      : run_(std::move(run)), armed_(armed), heartbeat_(run_, timeout) {}

  bool has_taken_over() override { return heartbeat_.has_lapsed(); }

  Status prove() override {
    ERNSTFALL_TRY(const ArmedRecord now, read_armed(run_));
    if (now.pid != armed_.pid || !process_alive(armed_.pid, armed_.start_ticks))
      return fail(Errc::refused, "the supervisor (pid {}) is gone", armed_.pid);
    return {};
  }

  Status disarm(Deadline deadline) override {
    ERNSTFALL_CHECK(ask_keeper_to_end(run_));
    const auto has_ended = [this] { return !process_alive(armed_.pid, armed_.start_ticks); };
    if (!poll_until(deadline, std::chrono::milliseconds(20), {}, has_ended))
      return fail(Errc::timeout, "the supervisor (pid {}) does not stop", armed_.pid);
    // Reap it: a search with many runs must not leave a zombie for each.
    (void)::waitpid(armed_.pid, nullptr, WNOHANG);
    return {};
  }

 private:
  fs::path run_;
  ArmedRecord armed_;
  Heartbeat heartbeat_;
};

Nanos heartbeat_age(const fs::path& run) {
  const auto then =
      parse_number<std::int64_t>(trim(read_file(heartbeat_path(run), 64).value_or("")));
  return then ? Nanos(steady_ns() - *then) : Nanos::max();
}

bool run_has_ended(const fs::path& run) {
  const auto state = read_journal(run);
  return state && state->ended && !state->has_open_undo() && !state->is_watched();
}

}  // namespace

Status ask_keeper_to_end(const fs::path& run_folder) {
  if (::unlink(armed_path(run_folder).c_str()) == 0 || errno == ENOENT) return {};
  return tl::unexpected(errno_error(armed_path(run_folder), "cannot remove"));
}

Heartbeat::Heartbeat(const fs::path& run_folder, Nanos timeout)
    : file_(::open(heartbeat_path(run_folder).c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644)),
      lease_(timeout - kHandOver) {
  beat();
  thread_ = Thread([this](const std::stop_token& stop) {
    while (sleep_until(Deadline::after(kHeartbeatPeriod), stop) && !has_lapsed()) beat();
  });
}

// A missed heartbeat is harmless, and a lasting failure hands over to the keeper: the safe side.
void Heartbeat::beat() {
  const SteadyTime now = steady_now();
  const std::string text = fmt::format("{:020}", now.time_since_epoch().count());
  if (::pwrite(file_.get(), text.data(), text.size(), 0) != std::ssize(text)) return;
  const std::lock_guard lock(mutex_);
  if (steady_now() - last_beat_ <= lease_) last_beat_ = now;
}

bool Heartbeat::has_lapsed() {
  const std::lock_guard lock(mutex_);
  return steady_now() - last_beat_ > lease_;
}

Result<std::unique_ptr<Keeper>> arm_keeper(const fs::path& program, const fs::path& run_folder,
                                           Nanos timeout, double time_scale) {
  ERNSTFALL_CHECK(write_file_atomic(heartbeat_path(run_folder), std::to_string(steady_ns())));
  ProcessSpec spec;
  spec.argv = {program.string(), "keeper", run_folder.string(), "--timeout",
               duration_literal(timeout)};
  ERNSTFALL_TRY(const int pid, spawn_detached(spec, (run_folder / "keeper.log").string()));
  const Deadline deadline =
      Deadline::after(std::chrono::duration_cast<Nanos>(kKeeperStartMax * time_scale));
  while (true) {
    if (const auto armed = read_armed(run_folder); armed && armed->pid == pid) {
      auto keeper = std::make_unique<LocalKeeper>(run_folder, *armed, timeout);
      ERNSTFALL_CHECK(keeper->prove());
      return keeper;
    }
    if (deadline.expired())
      return fail(Errc::refused, "the supervisor did not arm itself; see {}",
                  (run_folder / "keeper.log").string());
    sleep_until(deadline.at_most(std::chrono::milliseconds(10)), {});
  }
}

Status keep(const fs::path& run_folder, Nanos timeout, const std::function<Status()>& heal,
            const std::function<bool()>& cannot_wait) {
  ERNSTFALL_TRY(const std::uint64_t ticks, process_start_ticks(::getpid()));
  ERNSTFALL_CHECK(write_file_atomic(
      armed_path(run_folder), json{{"pid", ::getpid()}, {"start_ticks", ticks}}.dump() + "\n"));
  // An unreadable heartbeat counts from the last successful read.
  SteadyTime last_seen = steady_now();
  while (true) {
    std::error_code ec;
    if (!fs::exists(armed_path(run_folder), ec) && !ec) return {};
    const Nanos age = heartbeat_age(run_folder);
    const auto now = steady_now();
    if (age != Nanos::max()) last_seen = now - age;
    const Nanos silent_for = now - last_seen;
    const bool is_missed = silent_for > std::min(timeout, kHeartbeatMissed);
    if (is_missed && run_has_ended(run_folder)) return {};
    if (silent_for > timeout || (is_missed && cannot_wait())) return heal();
    sleep_until(Deadline::after(kHeartbeatLook), {});
  }
}

}  // namespace ernstfall
