// remote: the one seam through which anything is done on a node.
//
//   Remote            a node that can be asked to run argv
//     ssh2_remote     libssh2, one owner thread per node
//     openssh_remote  the ssh client with ControlMaster: jump hosts, agents, certificates ...
//     either_remote   the first where it can, the second where it cannot (default)
//     docker_remote   a container, such as a node of k3d, through the Docker client
//     local_remote    this machine (tests, single-host use)
//     fake_remote     in tests/mocks
//
// A Remote connects on first use and again after a failure; it never retries a command by itself.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/remote/knock.h"

namespace ernstfall {

enum class Transport { libssh2, openssh, local, automatic, docker };

// Whether an ordinary user's commands go through sudo. Whatever changes a node needs `required`:
// without root a proof may see no fault only because it may not look.
enum class Sudo { never, if_allowed, required };

// How to reach one node, as configured; ssh_settings.h fills in the rest. Holds only file paths, no
// secrets.
//
// Unset fields default to what `ssh HOST` would use. If a key is given, and neither an ssh_config
// nor openssh is requested, the user's ssh_config is ignored: the port defaults to 22 and the user
// to root.
struct SshAccess {
  Transport transport = Transport::automatic;
  std::string host;              // address, alias of ssh_config, or name of a container
  int port = 0;                  // 0: open
  std::string user;              // empty: open, as all below
  std::string identity_file;     // private key
  std::string known_hosts_file;  // beside the system's
  std::string ssh_config_file;
  Nanos connect_timeout = std::chrono::seconds(10);
  // A node that was silent for this long is asked for a sign of life; after three times this it is
  // unreachable, and so is everything that waits for it. At least 2 s.
  Nanos keepalive = std::chrono::seconds(5);
  Sudo sudo = Sudo::never;  // chosen by the command, never in a file
};

struct RemoteCommand {
  Argv argv = {};               // quoted for the node's shell in one place: shell_quote()
  std::string stdin_text = {};  // secrets go here, never into argv
  std::size_t max_output_bytes = 1U << 20U;
  bool keep_stdin = false;  // of a stream, without stdin_text: its stdin stays open, for write()
  bool by_sudo = false;     // set by with_sudo()
  Argv masked_argv = {};    // for the trace, if an owner has put a secret into `argv`

  // Of the script on stdin: "state", or with its step "undo filter". Empty for anything else. The
  // script carries it, so that it also survives in a journal.
  std::string name() const;
};

struct ExecResult {
  int exit_code = -1;  // meaningful only when signal is empty
  std::string signal;  // "TERM" ...; checked first: a killed command has exit status 0 in libssh2
  std::string out;
  std::string err;
  bool truncated = false;

  bool ok() const { return signal.empty() && exit_code == 0; }
  std::string summary() const;  // "exit 1: last line of stderr"
};

// A long-running command that prints lines. The first 64 KiB of stderr are kept for summary(). Once
// `kMaxBufferedLines` are buffered, reading pauses and SSH's window applies back-pressure, so
// nothing is dropped.
class LineStream {
 public:
  static constexpr std::size_t kMaxBufferedLines = 4096;
  // Ends the command. The node does so itself, with SIGTERM for all that the command has started,
  // when the channel is closed: by us, by a lost connection as soon as the node notices, or by our
  // own death.
  virtual ~LineStream() = default;
  // nullopt: the command ended. Errc::timeout: nothing yet, call again. Errc::unreachable: lost.
  virtual Result<std::optional<std::string>> next_line(Deadline deadline,
                                                       const std::stop_token& stop) = 0;
  // To its stdin, with keep_stdin. Comes back when the text is on its way, not when it was read; a
  // connection that is lost says so in next_line(). Errc::io: it has ended or does not read,
  // Errc::unsupported: without keep_stdin.
  virtual Status write(std::string_view text);
  // How it ended, once next_line() has said so: "exit 127: sh: 1: drbdsetup: not found".
  virtual std::string summary() const { return {}; }
};

// Our own SSH connection as the node sees it; network faults exempt this flow.
struct ControlPath {
  std::string source;  // our address: "10.77.0.1", or that of a jump host
  int port = 22;       // of the node's SSH server: behind a router another one than we asked for
  bool operator==(const ControlPath&) const = default;
};

class Remote {
 public:
  virtual ~Remote() = default;
  // Errc::unreachable | auth | host_key | unsupported (no common algorithm) | timeout | cancelled |
  // protocol. After a timeout or a lost connection the command may or may not have run, and may
  // still be running: the caller must check. Nothing is sent after `stop` is requested. Returns
  // when the command itself exits, even if a child keeps its output open.
  virtual Result<ExecResult> exec(const RemoteCommand& command, Deadline deadline,
                                  const std::stop_token& stop) = 0;
  // Returns when the command has started.
  virtual Result<std::unique_ptr<LineStream>> stream(const RemoteCommand& command,
                                                     Deadline deadline,
                                                     const std::stop_token& stop) = 0;
  // "root@10.77.0.11:22 (libssh2)"
  virtual std::string describe() const = 0;
  // What $SSH_CONNECTION says. Errc::unsupported where there is none.
  virtual Result<ControlPath> control_path(Deadline deadline, const std::stop_token& stop);
  // Tries its SSH port on a new connection.
  virtual SignOfLife knock(Deadline, const std::stop_token&) { return SignOfLife::unknown; }
};

// Checks locally that unset fields can be resolved and that the key and known-hosts files are
// readable.
Status check_ssh_access(const std::string& node_name, const SshAccess& access);
// Where SSH goes to: "192.0.2.11:22", and by way of which jump host.
std::string ssh_place(const SshAccess& access);
int ssh_port(const SshAccess& access);
// The same checks; does not connect. `time_scale` multiplies connect_timeout and keepalive.
Result<std::unique_ptr<Remote>> make_remote(const std::string& node_name, const SshAccess& access,
                                            double time_scale = 1);

// Exec, with an exit other than 0 turned into an Error; returns stdout.
Result<std::string> exec_ok(Remote& remote, const Argv& argv, Deadline deadline,
                            const std::stop_token& stop);
// The same for a command that only reads, and may take `each_try`. A missed answer is asked for again,
// twice.
Result<std::string> ask_patiently(Remote& remote, const Argv& argv, Nanos each_try,
                                  const std::stop_token& stop);
// A timeout or a lost connection: the node may be dead, slow or cut off.
bool is_missed_answer(const Error& error);
// Sets $time_scale, by which a script multiplies its own time limits. Rounded up: sh has no fractions.
std::string with_time_scale(std::string_view script, double time_scale);
// Runs a script with the node's sh, passing its text on stdin and `args` as "$1"... . Any exit code
// is a result.
Result<ExecResult> exec_script(Remote& remote, std::string_view script, const Argv& args,
                               Deadline deadline, const std::stop_token& stop);

}  // namespace ernstfall
