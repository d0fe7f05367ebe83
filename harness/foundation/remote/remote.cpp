// remote: choosing a transport, and helpers that need nothing but exec().
#include "harness/foundation/remote/remote.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>

#include "harness/foundation/core/text.h"
#include "harness/foundation/process/tool.h"
#include "harness/foundation/remote/known_hosts.h"
#include "harness/foundation/remote/ssh_key_file.h"
#include "harness/foundation/remote/sudo.h"
#include "harness/foundation/remote/trace.h"
#include "harness/foundation/remote/transports.h"

namespace ernstfall {
namespace {

constexpr std::size_t kQuotedBytes = 300;
constexpr Nanos kMinKeepalive = std::chrono::seconds(2);  // libssh2 sends no more often

// Fills in the defaults and checks every file that was named.
Result<SshSettings> checked(const std::string& node_name, SshAccess access) {
  if (access.host.empty()) return fail_at(Errc::usage, node_name, "no SSH host given");
  if (access.host.front() == '-' || (!access.user.empty() && access.user.front() == '-'))
    return fail_at(Errc::usage, node_name, "SSH host and user must not begin with a dash");
  if (access.port < 0 || access.port > 65535)
    return fail_at(Errc::usage, node_name, "SSH port {} is not between 1 and 65535", access.port);
  access.keepalive = std::max(access.keepalive, kMinKeepalive);
  if (!access.identity_file.empty()) ERNSTFALL_CHECK(check_private_key_file(access.identity_file));
  if (!access.ssh_config_file.empty() && ::access(access.ssh_config_file.c_str(), R_OK) != 0)
    return fail_at(Errc::usage, access.ssh_config_file, "the ssh_config file cannot be read");
  auto settings = ssh_settings(access);
  if (!settings) return fail_at(settings.error().code, node_name, "{}", settings.error().what);
  const std::string& known_hosts = access.known_hosts_file;
  if (!known_hosts.empty() && ::access(known_hosts.c_str(), R_OK) != 0)
    return fail_at(Errc::host_key, known_hosts,
                   "cannot be read, so no host key can be verified; {}",
                   keyscan_hint(settings->access.host, settings->access.port, known_hosts));
  return settings;
}

}  // namespace

std::string ExecResult::summary() const {
  return with_last_line(
      signal.empty() ? fmt::format("exit {}", exit_code) : "killed by signal " + signal, err);
}

Status check_ssh_access(const std::string& node_name, const SshAccess& access) {
  if (access.transport == Transport::local) return {};
  if (access.transport == Transport::docker)
    return need_tools(std::array{Tool{"docker", "docker.io"}});
  ERNSTFALL_CHECK(checked(node_name, access));
  return {};
}

Result<std::unique_ptr<Remote>> make_remote(const std::string& node_name, const SshAccess& access,
                                            double time_scale) {
  const auto finished = [&](std::unique_ptr<Remote> remote, bool is_root) {
    return with_sudo(with_trace(node_name, std::move(remote)), is_root ? Sudo::never : access.sudo);
  };
  if (access.transport == Transport::local)
    return finished(make_local_remote(node_name), ::geteuid() == 0);
  if (access.transport == Transport::docker)
    return finished(make_docker_remote(node_name, access.host), true);
  ERNSTFALL_TRY(SshSettings settings, checked(node_name, access));
  for (Nanos* limit : {&settings.access.connect_timeout, &settings.access.keepalive})
    *limit = std::chrono::duration_cast<Nanos>(*limit * time_scale);
  const bool is_root = settings.access.user == "root";
  if (settings.by == Transport::libssh2)
    return finished(make_ssh2_remote(node_name, settings), is_root);
  if (settings.by == Transport::automatic)
    return finished(make_either_remote(node_name, settings), is_root);
  ERNSTFALL_TRY(auto openssh, make_openssh_remote(node_name, settings));
  return finished(std::move(openssh), is_root);
}

Status LineStream::write(std::string_view /*text*/) {
  return fail_at(Errc::unsupported, "stream", "its stdin was not kept open");
}

Result<std::string> exec_ok(Remote& remote, const Argv& argv, Deadline deadline,
                            const std::stop_token& stop) {
  ERNSTFALL_TRY(ExecResult result, remote.exec({.argv = argv}, deadline, stop));
  if (!result.ok())
    return fail_at(Errc::io, remote.describe(), "{}: {}", elide(shell_quote(argv), kQuotedBytes),
                   result.summary());
  return std::move(result.out);
}

Result<std::string> ask_patiently(Remote& remote, const Argv& argv, Nanos each_try,
                                  const std::stop_token& stop) {
  constexpr int kTries = 3;
  for (int tries = 1;; ++tries) {
    const Deadline deadline = Deadline::after(each_try);
    auto said = exec_ok(remote, argv, deadline, stop);
    if (said || !is_missed_answer(said.error()) || tries == kTries) return said;
    // A connection that fails at once must not use up all tries in the same moment.
    sleep_until(deadline.at_most(std::chrono::seconds(1)), stop);
  }
}

bool is_missed_answer(const Error& error) {
  return error.code == Errc::unreachable || error.code == Errc::timeout;
}

std::string with_time_scale(std::string_view script, double time_scale) {
  if (time_scale <= 1) return std::string(script);
  return fmt::format("time_scale={:.0f}\n{}", std::ceil(time_scale), script);
}

std::string RemoteCommand::name() const {
  constexpr std::size_t kHeadBytes = 256;
  Argv names;
  for (const std::string& line : split(stdin_text.substr(0, kHeadBytes), '\n'))
    if (starts_with_any(line, {": step ", ": script "})) names.push_back(words_of(line).back());
  return join(names, " ");
}

Result<ExecResult> exec_script(Remote& remote, std::string_view script, const Argv& args,
                               Deadline deadline, const std::stop_token& stop) {
  return remote.exec({with_more({"sh", "-s", "--"}, args), std::string(script), 1U << 16U},
                     deadline, stop);
}

Result<ControlPath> Remote::control_path(Deadline deadline, const std::stop_token& stop) {
  ERNSTFALL_TRY(const std::string text,
                exec_ok(*this, {"sh", "-c", R"(printf %s "$SSH_CONNECTION")"}, deadline, stop));
  const std::vector<std::string> words = split(text, ' ');  // our address, port; the node's, port
  if (words.size() != 4)
    return fail_at(Errc::unsupported, describe(), "the node sets no SSH_CONNECTION");
  return ControlPath{words[0], parse_number<int>(trim(words[3])).value_or(0)};
}

}  // namespace ernstfall
