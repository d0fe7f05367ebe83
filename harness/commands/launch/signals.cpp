// signals: a thread in sigwait, so that no code runs in a signal handler.
#include "harness/commands/launch/signals.h"

#include <fmt/core.h>
#include <pthread.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <cstdint>
#include <mutex>
#include <thread>

#include "harness/commands/launch/output_guard.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/installed.h"

namespace ernstfall {
namespace {

// `timeout` sends its signal twice, to the process and then to its group.
constexpr Nanos kDeliberateAfter = std::chrono::seconds(1);

std::atomic<int> first_signal{0};
std::atomic<std::uint64_t> undo_requests{0};
std::mutex hint_mutex;
std::string heal_hint;

[[noreturn]] void give_up() {
  const std::lock_guard lock(hint_mutex);
  fmt::print(
      stderr,
      "\nernstfall: gave up waiting. The rollback timer will undo what is left; or now: {}\n",
      as_usable_here(heal_hint.empty() ? "ernstfall heal runs/latest" : heal_hint));
  ::_exit(static_cast<int>(ExitCode::interrupted));
}

// Supervisors repeat SIGTERM, and a shell passes SIGHUP on, so only Ctrl-C can mean impatience.
void wait_for_signals(const sigset_t& set, std::stop_source source) {
  auto stopped_at = std::chrono::steady_clock::now();
  for (int number = 0; sigwait(&set, &number) == 0;) {
    if (number == SIGUSR1) {
      ++undo_requests;
    } else if (first_signal.load() == 0) {
      first_signal = number;
      stopped_at = std::chrono::steady_clock::now();
      // The stop comes first, because a terminal or pipe that nobody reads can block the message.
      source.request_stop();
      fmt::print(stderr, "\nernstfall: stopping; faults are undone first (Ctrl-C: give up)\n");
    } else if (number == SIGINT &&
               std::chrono::steady_clock::now() - stopped_at >= kDeliberateAfter) {
      give_up();
    }
  }
}

// The kernel's own SIGPIPE goes to the thread that wrote, and may as well come from a socket.
void stop_for_closed_pipe() {
  if (first_signal.load() == 0) ::kill(::getpid(), SIGPIPE);
}

bool is_ignored(int number) {
  struct sigaction action {};
  return ::sigaction(number, nullptr, &action) == 0 && action.sa_handler == SIG_IGN;
}

}  // namespace

std::stop_token stop_on_signals() {
  static const std::stop_source source;
  static std::once_flag once;
  std::call_once(once, [] {
    sigset_t set;
    sigemptyset(&set);
    for (const int number : {SIGINT, SIGTERM, SIGPIPE, SIGUSR1}) sigaddset(&set, number);
    // `nohup` asks for a run that outlives its terminal.
    if (!is_ignored(SIGHUP)) sigaddset(&set, SIGHUP);
    pthread_sigmask(SIG_BLOCK, &set, nullptr);
    drop_lost_output(stop_for_closed_pipe);
    // Ends with the process: sigwait has no stop token.
    std::thread(wait_for_signals, set, source).detach();
  });
  return source.get_token();
}

std::uint64_t undo_now_requests() {
  return undo_requests.load();
}

void set_heal_hint(const std::string& hint) {
  const std::lock_guard lock(hint_mutex);
  heal_hint = hint;
}

ExitCode exit_code_after_signals(ExitCode code) {
  const int number = first_signal.load();
  if (number == 0 || code == ExitCode::dirty) return code;
  if (number == SIGHUP) return ExitCode::hung_up;
  if (number == SIGPIPE) return ExitCode::pipe_closed;
  return number == SIGTERM ? ExitCode::terminated : ExitCode::interrupted;
}

}  // namespace ernstfall
