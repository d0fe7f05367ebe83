// child: killing and reaping one child.
#include "harness/foundation/process/child.h"

#include <poll.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <utility>

namespace ernstfall {
namespace {

// A process in uninterruptible sleep does not even die of SIGKILL; we do not hang with it.
constexpr int kReapTimeoutMs = 2000;

std::optional<ProcessResult> wait_for_exit(int pid, int options) {
  siginfo_t info{};
  if (::waitid(P_PID, static_cast<id_t>(pid), &info, WEXITED | options) != 0 || info.si_pid == 0)
    return std::nullopt;
  ProcessResult result;
  (info.si_code == CLD_EXITED ? result.exit_code : result.signal) = info.si_status;
  return result;
}

}  // namespace

Child::Child(int pid, Pipes pipes)
    : pid_(pid),
      exit_fd_(static_cast<int>(::syscall(SYS_pidfd_open, pid, 0))),
      pipes_(std::move(pipes)) {}

Child::~Child() {
  if (pid_ <= 0) return;
  kill_group();
  pollfd entry{exit_fd(), POLLIN, 0};
  ::poll(&entry, 1, kReapTimeoutMs);
  ::waitpid(pid_, nullptr, WNOHANG);
}

void Child::kill_group() const {
  if (pid_ > 0) ::kill(-pid_, SIGKILL);
}

std::optional<ProcessResult> Child::peek_exit() const {
  return wait_for_exit(pid_, WNOHANG | WNOWAIT);
}

ProcessResult Child::reap() {
  return wait_for_exit(std::exchange(pid_, -1), 0).value_or(ProcessResult());
}

}  // namespace ernstfall
