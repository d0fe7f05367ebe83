// ssh2_session: one SSH connection by libssh2, never blocking; used by one thread only.
//
//   start() -> advance() ... true -> open channels with raw(), pump() after each round
//
// Outgoing bytes are buffered before they reach the socket, so no libssh2 call ever returns in the
// middle of a send. libssh2 requires such a call to be repeated before any other, which concurrent
// channels cannot guarantee.
#pragma once

#include <libssh2.h>

#include <string>
#include <vector>

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/remote/ssh_settings.h"

namespace ernstfall {

class Ssh2Session {
 public:
  explicit Ssh2Session(const SshSettings& settings);
  Ssh2Session(const Ssh2Session&) = delete;
  Ssh2Session& operator=(const Ssh2Session&) = delete;
  ~Ssh2Session() { close(); }

  // Looks up the host and begins to connect; returns at once but for the name service.
  Status start();
  // One step further; true when logged in. An error has closed the session.
  Result<bool> advance();
  // Sends what is buffered, as far as the socket takes it.
  Status flush();
  void close();

  bool active() const { return fd_.valid(); }
  bool ready() const { return phase_ == Phase::ready; }
  LIBSSH2_SESSION* raw() const { return session_; }
  int fd() const { return fd_.get(); }
  // Room for data of channels; control messages are small and always accepted.
  bool can_buffer() const { return out_.size() < kMaxBuffered; }
  bool wants_write() const { return phase_ == Phase::connecting || !out_.empty(); }
  Deadline connect_deadline() const { return connect_deadline_; }
  // The other side has closed or the network gave up, though we have not read it yet.
  bool lost() const;

  void forget_silence() { last_receive_ = std::chrono::steady_clock::now(); }
  // Asks for a sign of life when nothing came for a while; Errc::unreachable when none came.
  Status keep_alive();
  std::string last_error() const;

 private:
  static constexpr std::size_t kMaxBuffered = 256U << 10U;
  enum class Phase { idle, connecting, handshake, login, ready };

  Status connect_next();
  Status begin_handshake();
  Result<bool> connecting();
  Result<bool> handshake();
  Status check_algorithms() const;
  Result<bool> login();
  tl::unexpected<Error> handshake_error();
  tl::unexpected<Error> login_error(int code);
  static ssize_t on_receive(libssh2_socket_t fd, void* buffer, size_t size, int flags,
                            void** abstract);
  static ssize_t on_send(libssh2_socket_t fd, const void* buffer, size_t size, int flags,
                         void** abstract);

  const SshSettings settings_;
  const SshAccess& access_ = settings_.access;
  std::size_t identity_ = 0;  // which of the keys is tried
  Phase phase_ = Phase::idle;
  std::vector<SocketAddress> addresses_;
  Fd fd_;
  LIBSSH2_SESSION* session_ = nullptr;
  Deadline connect_deadline_ = Deadline::after(Nanos::zero());
  std::string out_;
  std::string first_bytes_;  // of the server, for diagnosis
  std::vector<std::string> host_key_types_;
  SteadyTime last_receive_;
  SteadyTime last_ping_;
};

}  // namespace ernstfall
