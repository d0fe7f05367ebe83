// night_watch: starts the watcher, and is what it does.
#include "harness/commands/night/night_watch.h"

#include <unistd.h>

#include <csignal>

#include "harness/commands/night/night_tell.h"
#include "harness/commands/night/outbox.h"
#include "harness/execution/run/run_folder.h"
#include "harness/foundation/core/environment.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "reports/render.h"

namespace ernstfall {
namespace night_watch {
namespace {

namespace fs = std::filesystem;

constexpr Nanos kLookEvery = std::chrono::milliseconds(500);
constexpr Nanos kOtherSpeakerMax = std::chrono::minutes(3);

volatile std::sig_atomic_t watcher_pid = 0;

// Until stop_on_signals() takes over, Ctrl-C ends the process at once, and that is no crash.
void end_with_watcher(int number) {
  ::kill(watcher_pid, SIGKILL);
  (void)std::signal(number, SIG_DFL);
  (void)std::raise(number);
}

void wait_for_end_of(int pid) {
  const auto started = process_start_ticks(pid);
  while (started && process_alive(pid, *started)) sleep_until(Deadline::after(kLookEvery), {});
}

// Only one of the watcher and the unit is to speak.
std::optional<FileLock> take_turn(const fs::path& cluster_file, Nanos patience) {
  const auto path = outbox_path(cluster_file);
  const Deadline deadline = Deadline::after(patience);
  while (path) {
    auto lock = FileLock::try_lock(path->string() + ".lock");
    if (lock && *lock) return std::move(*lock);
    if (!lock || deadline.expired()) break;
    sleep_until(Deadline::after(kLookEvery), {});
  }
  return std::nullopt;
}

// systemd has removed the unit's credentials before ExecStopPost, so they are read where it found them.
Cluster recipients_after_unit(const fs::path& cluster_file) {
  constexpr std::string_view kPrefix = "secret_";
  Cluster cluster = recipients_of(cluster_file);
  for (NotifyConfig& one : cluster.notify)
    if (const std::string name = fs::path(one.secret.name).filename();
        one.secret.name.starts_with("/run/credentials/") && name.starts_with(kPrefix))
      one.secret.name = cluster_file.parent_path() / "secrets" / cluster_file.stem() /
                        name.substr(kPrefix.size());
  return cluster;
}

Text cause_by_systemd() {
  const Argv said =
      words_of(environment_value("SERVICE_RESULT") + " " + environment_value("EXIT_STATUS"));
  return said.empty() ? Text() : Text(Msg::ni_systemd_says, {join(said, ", ")});
}

// The unit knows only systemd's id, which is the beginning of the watcher's.
bool is_same_invocation(const std::string& one, const std::string& other) {
  return !one.empty() && !other.empty() && (one.starts_with(other) || other.starts_with(one));
}

bool has_decided(const Outbox& outbox, const std::string& invocation) {
  return std::ranges::any_of(outbox.decided, [&invocation](const std::string& id) {
    return is_same_invocation(id, invocation);
  });
}

NightReport what_it_had(const Cluster& cluster, const Outbox& outbox,
                        const std::string& invocation) {
  if (is_same_invocation(outbox.invocation, invocation))
    if (const auto stored = read_json(fs::path(outbox.folder) / kNightFile))
      return night_from(*stored, outbox.folder);
  NightReport night;
  night.cluster = cluster.name;
  night.started_utc = format_utc(wall_now());
  night.users.emplace();
  return night;
}

}  // namespace
}  // namespace night_watch

std::string new_invocation() {
  return environment_value("INVOCATION_ID") + make_token();
}

NightWatch::NightWatch(const std::filesystem::path& cluster_file, std::string invocation,
                       Language language)
    : cluster_file_(std::filesystem::absolute(cluster_file)), invocation_(std::move(invocation)) {
  watcher_ =
      spawn_detached({.argv = {own_image().string(), "notify", "--cluster", cluster_file_.string(),
                               "--lang", language == Language::german ? "de" : "en",
                               "--after-night", invocation_, "--pid", std::to_string(::getpid())}},
                     "/dev/null");
  warn_on(watcher_);
  if (!watcher_) return;
  night_watch::watcher_pid = *watcher_;
  (void)std::signal(SIGINT, night_watch::end_with_watcher);
}

void NightWatch::dismiss() {
  change_outbox(cluster_file_, [this](Outbox& outbox) { outbox.note_decided(invocation_); });
  if (watcher_) ::kill(*watcher_, SIGKILL);
}

Result<ExitCode> tell_of_dead_night(const NotifyRequest& request) {
  const std::filesystem::path file = request.cluster.file;
  if (environment_value("SERVICE_RESULT") == "success") return ExitCode::pass;
  const bool is_watcher = request.pid > 0;
  const Cluster cluster =
      is_watcher ? recipients_of(file) : night_watch::recipients_after_unit(file);
  remember_secrets(cluster);
  // The watcher takes its turn beforehand, because it has everything that the nightly run had.
  auto turn = night_watch::take_turn(file, {});
  if (is_watcher) night_watch::wait_for_end_of(request.pid);
  if (!turn) turn = night_watch::take_turn(file, night_watch::kOtherSpeakerMax);
  const Outbox outbox = read_outbox(file);
  if (cluster.notify.empty() || night_watch::has_decided(outbox, request.after_night))
    return ExitCode::pass;
  NightReport night = night_watch::what_it_had(cluster, outbox, request.after_night);
  if (contains(outbox.decided, night.night_id)) return ExitCode::pass;
  const NightReport before = night;  // it carries what was told earlier
  judge_killed_night(night, night_watch::cause_by_systemd());
  Messenger(cluster, request.language).tell_end(night, &before);
  change_outbox(file, [&request](Outbox& now) { now.note_decided(request.after_night); });
  if (!night.folder.empty()) warn_on(write_report(night.folder, "night", night, request.language));
  return night.not_told.empty() ? ExitCode::pass : ExitCode::unreachable;
}

}  // namespace ernstfall
