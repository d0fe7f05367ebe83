// either_remote: Remote by libssh2, which is fast, until it refuses a node: then OpenSSH decides.
//
// Both are asked before anything has run: only a login fails with these errors.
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

  std::string describe() const override {
    const std::lock_guard lock(mutex_);
    return takes_openssh_ ? openssh_->describe() : libssh2_->describe();
  }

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
    Remote* openssh = nullptr;
    {
      const std::lock_guard lock(mutex_);
      if (takes_openssh_) openssh = openssh_.get();
    }
    if (openssh != nullptr) return run(*openssh);
    auto result = run(*libssh2_);
    if (result || !refused(result.error())) return result;
    {
      const std::lock_guard lock(mutex_);
      if (!openssh_) {
        ERNSTFALL_TRY(openssh_, make_openssh_remote(node_name_, settings_));
      }
      openssh = openssh_.get();
    }
    result = run(*openssh);
    // A node that refuses everybody while it starts is reached by libssh2 again later.
    if (result) {
      const std::lock_guard lock(mutex_);
      takes_openssh_ = true;
    }
    return result;
  }

  const std::string node_name_;
  const SshSettings settings_;
  const std::unique_ptr<Remote> libssh2_;
  mutable std::mutex mutex_;
  std::unique_ptr<Remote> openssh_;  // made when it is needed; guarded, as below
  bool takes_openssh_ = false;
};

}  // namespace

std::unique_ptr<Remote> make_either_remote(const std::string& node_name,
                                           const SshSettings& settings) {
  return std::make_unique<EitherRemote>(node_name, settings);
}

}  // namespace ernstfall
