// sudo: a Remote that finds out once whether sudo allows everything, and then uses it.
#include "harness/foundation/remote/sudo.h"

#include <atomic>

#include "embedded/remote.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/remote/wrapped_remote.h"

namespace ernstfall {
namespace {

class SudoRemote final : public WrappedRemote {
 public:
  SudoRemote(std::unique_ptr<Remote> remote, Sudo sudo)
      : WrappedRemote(std::move(remote)), sudo_(sudo) {}

  Result<ExecResult> exec(const RemoteCommand& command, Deadline deadline,
                          const std::stop_token& stop) override {
    ERNSTFALL_TRY(const RemoteCommand own, as_root(command, deadline, stop));
    return inner().exec(own, deadline, stop);
  }
  Result<std::unique_ptr<LineStream>> stream(const RemoteCommand& command, Deadline deadline,
                                             const std::stop_token& stop) override {
    ERNSTFALL_TRY(const RemoteCommand own, as_root(command, deadline, stop));
    return inner().stream(own, deadline, stop);
  }

 private:
  enum class Allowed { unknown, yes, no };

  Result<RemoteCommand> as_root(RemoteCommand command, Deadline deadline,
                                const std::stop_token& stop) {
    if (allowed_ == Allowed::unknown) {
      ERNSTFALL_TRY(const std::string why, why_not_root(inner(), deadline, stop));
      if (!why.empty() && sudo_ == Sudo::required) return fail(Errc::auth, "{}", why);
      allowed_ = why.empty() ? Allowed::yes : Allowed::no;
    }
    command.by_sudo = allowed_ == Allowed::yes;
    return command;
  }

  const Sudo sudo_;
  std::atomic<Allowed> allowed_ = Allowed::unknown;
};

}  // namespace

// A login shell such as tcsh cannot take a quoted line break.
Argv through_sudo(const Argv& argv) {
  return with_more({"sh", "-c", script_on_one_line(embedded::sudo_sh), "sh"}, argv);
}

Result<std::string> why_not_root(Remote& remote, Deadline deadline, const std::stop_token& stop) {
  ERNSTFALL_TRY(const ExecResult said,
                remote.exec({.argv = through_sudo({"id", "-u"})}, deadline, stop));
  if (said.ok() && trim(said.out) == "0") return std::string();
  ERNSTFALL_TRY(const std::string user, exec_ok(remote, {"id", "-un"}, deadline, stop));
  return fmt::format(
      "runs need root, and {0} may not run every command through sudo without a password ({1}); "
      "log in as root, or put "
      "\"{0} ALL=(root) NOPASSWD: ALL\" into /etc/sudoers.d/ernstfall",
      trim(user), said.summary());
}

std::unique_ptr<Remote> with_sudo(std::unique_ptr<Remote> remote, Sudo sudo) {
  if (sudo == Sudo::never) return remote;
  return std::make_unique<SudoRemote>(std::move(remote), sudo);
}

}  // namespace ernstfall
