// openssh_remote: Remote through the ssh client, one multiplexed connection per node
// (ControlMaster).
//
// The first command makes a master in the background, the others share its connection. It ends with
// this object, or by itself a minute after its last command when we were killed.
#include <stdlib.h>

#include <atomic>
#include <filesystem>

#include "harness/foundation/remote/openssh_error.h"
#include "harness/foundation/remote/process_stream.h"
#include "harness/foundation/remote/ssh_config.h"
#include "harness/foundation/remote/transports.h"

namespace ernstfall {
namespace {

constexpr int kSshFailed = 255;
constexpr std::size_t kErrorBytes = 64U << 10U;
constexpr Nanos kEndTimeout = std::chrono::seconds(2);

// The arguments and the folder of the control socket; shared with streams, which may live longer.
class SshClient {
 public:
  SshClient(std::string node_name, SshSettings settings, std::string folder)
      : node_name_(std::move(node_name)),
        settings_(std::move(settings)),
        folder_(std::move(folder)) {}

  ~SshClient() {
    std::error_code ignored;
    if (std::filesystem::exists(folder_ + "/s", ignored))
      (void)run_process({arguments({"-O", "exit"}, {})}, Deadline::after(kEndTimeout), {});
    std::filesystem::remove_all(folder_, ignored);
  }

  const std::string& node_name() const { return node_name_; }
  const SshAccess& access() const { return settings_.access; }
  bool goes_straight() const { return settings_.jump.empty() && settings_.master.empty(); }

  ProcessSpec spec(const RemoteCommand& command, std::string line) const {
    ProcessSpec spec;
    spec.argv = arguments({}, std::move(line));
    spec.stdin_text = command.stdin_text;
    spec.max_output_bytes = kErrorBytes;
    spec.extra_env = ask_nobody();  // a jump host's ssh knows nothing of BatchMode
    return spec;
  }

  Error transport_error(std::string_view messages) const {
    Error error = openssh_error(messages, node_name_, settings_);
    if (error.code != Errc::unreachable || settings_.jump.empty() || reached_) return error;
    // With ControlPersist ssh throws away what the ssh of a jump host says: asked once more without.
    ProcessSpec again = spec({}, "true");
    again.argv.insert(again.argv.begin() + 1,
                      {"-o", "ControlPath=none", "-o", "ControlPersist=no"});
    const auto ended = run_process(again, Deadline::after(settings_.access.connect_timeout), {});
    return ended && !ended->ok() ? openssh_error(ended->err, node_name_, settings_) : error;
  }
  // From now on a lost connection is no riddle.
  void reached() { reached_ = true; }

 private:
  Argv arguments(const Argv& extra, std::string line) const {
    const auto seconds = [](Nanos duration) {
      return std::to_string(
          std::max<std::int64_t>(1, std::chrono::ceil<std::chrono::seconds>(duration).count()));
    };
    const SshAccess& access = settings_.access;
    const bool joins = !settings_.master.empty();
    Argv argv{"ssh", "-T"};
    const auto option = [&argv](const std::string& text) { argv.insert(argv.end(), {"-o", text}); };
    option("BatchMode=yes");
    if (settings_.strict) option("StrictHostKeyChecking=yes");
    option(joins ? "ControlMaster=no" : "ControlMaster=auto");
    option("ControlPath=" + (joins ? settings_.master : folder_ + "/s"));
    option("ControlPersist=60");
    option("ConnectTimeout=" + seconds(access.connect_timeout));
    option("ServerAliveInterval=" + seconds(access.keepalive));
    option("ServerAliveCountMax=3");
    option("ForwardAgent=no");
    option("ClearAllForwardings=yes");
    option("RemoteCommand=none");
    option("LogLevel=ERROR");
    argv.insert(argv.end(), extra.begin(), extra.end());
    argv.insert(argv.end(), settings_.client.begin(), settings_.client.end());
    if (!line.empty()) argv.push_back(std::move(line));
    return argv;
  }

  const std::string node_name_;
  const SshSettings settings_;
  const std::string folder_;
  std::atomic<bool> reached_ = false;
};

class OpensshRemote final : public Remote {
 public:
  explicit OpensshRemote(std::shared_ptr<SshClient> client) : client_(std::move(client)) {}

  Result<ExecResult> exec(const RemoteCommand& command, Deadline deadline,
                          const std::stop_token& stop) override {
    const std::string mark = random_mark();
    MarkedOutput out(mark, command.max_output_bytes);
    MarkedOutput err(mark, command.max_output_bytes);
    auto ended =
        run_until_marks(client_->spec(command, exec_line(command.argv, mark, command.by_sudo)), out,
                        err, deadline, stop);
    if (!ended) return fail_at(ended.error().code, client_->node_name(), "{}", ended.error().what);
    if (out.complete() && err.complete()) {
      client_->reached();
      return make_exec_result(out, err);
    }
    err.end();
    if (ended->exit_code == kSshFailed || ended->signal != 0)
      return tl::unexpected(client_->transport_error(err.text()));
    Result<ExecResult> result = result_without_marks(out, err, ended->exit_code, std::nullopt);
    if (!result) result.error().where = client_->node_name();
    return result;
  }

  Result<std::unique_ptr<LineStream>> stream(const RemoteCommand& command, Deadline deadline,
                                             const std::stop_token& stop) override {
    Carrier ssh{.mark = random_mark(), .where = client_->node_name()};
    ssh.process = client_->spec({}, stream_line(command, ssh.mark));
    ssh.how_ended = [client = client_](const ProcessResult& ended) -> Result<ExecResult> {
      if (ended.exit_code == kSshFailed || ended.signal != 0)
        return tl::unexpected(client->transport_error(ended.err));
      return to_exec_result(ended);
    };
    auto stream = open_process_stream(std::move(ssh), command, deadline, stop);
    if (stream) client_->reached();
    return stream;
  }

  std::string describe() const override {
    const SshAccess& access = client_->access();
    return fmt::format("{}@{}:{} (openssh)", access.user, access.host, access.port);
  }

  SignOfLife knock(Deadline deadline, const std::stop_token& stop) override {
    if (!client_->goes_straight()) return SignOfLife::unknown;
    return knock_at(client_->access().host, client_->access().port, deadline, stop);
  }

 private:
  std::shared_ptr<SshClient> client_;
};

}  // namespace

Result<std::unique_ptr<Remote>> make_openssh_remote(const std::string& node_name,
                                                    const SshSettings& settings) {
  // Always /tmp: with the suffix that ssh adds, a socket's path must fit into 108 bytes.
  std::string folder = "/tmp/ernstfall-ssh-XXXXXX";
  if (::mkdtemp(folder.data()) == nullptr)
    return fail_at(Errc::io, folder, "cannot make a folder for the control socket");
  return std::make_unique<OpensshRemote>(std::make_shared<SshClient>(node_name, settings, folder));
}

}  // namespace ernstfall
