// either_remote: Remote by libssh2, which is fast, until it refuses a node: then OpenSSH decides.
//
// Both are asked before anything has run: only a login fails with these errors.
#include <atomic>
#include <mutex>

#include "harness/foundation/remote/transports.h"

namespace ernstfall {
namespace {

class EitherRemote final : public Remote {
 public:
  EitherRemote(std::string node_name, const SshSettings& settings)
      : node_name_(std::move(node_name)),
        settings_(settings),
        libssh2_(make_ssh2_remote(node_name_, settings)) {}

  Result<ExecResult> exec(const RemoteCommand& command, Deadline deadline,
                          const std::stop_token& stop) override {
    return by_either([&](Remote& remote) { return remote.exec(command, deadline, stop); });
  }

  Result<std::unique_ptr<LineStream>> stream(const RemoteCommand& command, Deadline deadline,
                                             const std::stop_token& stop) override {
    return by_either([&](Remote& remote) { return remote.stream(command, deadline, stop); });
  }

  std::string describe() const override { return chosen_.load()->describe(); }

  SignOfLife knock(Deadline deadline, const std::stop_token& stop) override {
    return libssh2_->knock(deadline, stop);
  }

 private:
  static bool refused(const Error& error) {
    return error.code == Errc::host_key || error.code == Errc::auth ||
           error.code == Errc::unsupported;
  }

  template <typename F>
  auto by_either(F run) -> decltype(run(std::declval<Remote&>())) {
    Remote* const chosen = chosen_;
    auto result = run(*chosen);
    if (result || chosen != libssh2_.get() || !refused(result.error())) return result;
    if (const std::lock_guard lock(mutex_); !openssh_) {
      ERNSTFALL_TRY(openssh_, make_openssh_remote(node_name_, settings_));
    }
    result = run(*openssh_);
    // A node that refuses everybody while it starts is reached by libssh2 again later.
    if (result) chosen_ = openssh_.get();
    return result;
  }

  const std::string node_name_;
  const SshSettings settings_;
  const std::unique_ptr<Remote> libssh2_;
  std::mutex mutex_;
  std::unique_ptr<Remote> openssh_;  // made once, under the lock, when it is needed
  std::atomic<Remote*> chosen_ = libssh2_.get();
};

}  // namespace

std::unique_ptr<Remote> make_either_remote(const std::string& node_name,
                                           const SshSettings& settings) {
  return std::make_unique<EitherRemote>(node_name, settings);
}

}  // namespace ernstfall
