// ssh2_session: socket, handshake, host key and login.
#include "harness/foundation/remote/ssh2_session.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <mutex>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/remote/known_hosts.h"
#include "harness/foundation/remote/ssh2_diagnosis.h"
#include "harness/foundation/remote/ssh_key_file.h"

namespace ernstfall {
namespace {

constexpr std::size_t kFirstBytes = 32768;
constexpr int kSilencePeriods = 3;  // sign-of-life periods until a node counts as gone
constexpr int kMaxFreeAttempts = 1000;
constexpr std::string_view kUseOpenssh = "leave out `transport`, or use `transport: openssh`";

void set_option(int fd, int level, int name, int value) {
  ::setsockopt(fd, level, name, &value, sizeof value);
}

// The kernel notices a node that is gone also while nothing of SSH is on its way.
void set_socket_options(int fd, Nanos keepalive) {
  const auto period_ms = static_cast<int>(std::chrono::duration_cast<Millis>(keepalive).count());
  const int period_s = std::max(1, period_ms / 1000);
  set_option(fd, IPPROTO_TCP, TCP_NODELAY, 1);
  set_option(fd, SOL_SOCKET, SO_KEEPALIVE, 1);
  set_option(fd, IPPROTO_TCP, TCP_KEEPIDLE, period_s);
  set_option(fd, IPPROTO_TCP, TCP_KEEPINTVL, period_s);
  set_option(fd, IPPROTO_TCP, TCP_KEEPCNT, kSilencePeriods - 1);
  set_option(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, period_ms * kSilencePeriods);
}

std::vector<std::string> supported(LIBSSH2_SESSION* session, int method) {
  const char** names = nullptr;
  const int count = libssh2_session_supported_algs(session, method, &names);
  std::vector<std::string> list;
  for (int i = 0; i < count; ++i) list.emplace_back(names[i]);
  if (count > 0) libssh2_free(session, names);
  return list;
}

// The older function is deprecated from 1.11.1 on, and the newer one is not in the libraries before.
template <typename Function>
void set_callback(LIBSSH2_SESSION* session, int type, Function* function) {
#if LIBSSH2_VERSION_NUM >= 0x010b01
  libssh2_session_callback_set2(session, type, reinterpret_cast<libssh2_cb_generic*>(function));
#else
  libssh2_session_callback_set(session, type, reinterpret_cast<void*>(function));
#endif
}

// How a host may sign with a key of this type, the best first.
std::vector<std::string> signatures_of(const std::string& key_type) {
  if (key_type == "ssh-rsa") return {"rsa-sha2-512", "rsa-sha2-256", "ssh-rsa"};
  return {key_type};
}

bool is_lost(int code) {
  return code == LIBSSH2_ERROR_SOCKET_DISCONNECT || code == LIBSSH2_ERROR_SOCKET_RECV ||
         code == LIBSSH2_ERROR_SOCKET_SEND;
}

}  // namespace

Ssh2Session::Ssh2Session(const SshSettings& settings) : settings_(settings) {
  static std::once_flag once;
  std::call_once(once, [] { libssh2_init(0); });
}

Status Ssh2Session::start() {
  close();
  connect_deadline_ = Deadline::after(access_.connect_timeout);
  const auto found = look_up_host(access_.host, access_.port);
  if (!found)
    return fail(Errc::unreachable, "cannot look up the host name: {}", found.error().what);
  addresses_ = *found;
  return connect_next();
}

// Takes the first address off the list; tries the next when it fails at once.
Status Ssh2Session::connect_next() {
  int error = ENETUNREACH;
  while (!addresses_.empty()) {
    const SocketAddress address = addresses_.front();
    addresses_.erase(addresses_.begin());
    fd_ = address.tcp_socket();
    if (fd_.valid()) set_socket_options(fd_.get(), access_.keepalive);
    error = address.begin_connection(fd_);
    if (error != 0) continue;
    phase_ = Phase::connecting;
    return {};
  }
  close();
  return fail(Errc::unreachable, "cannot connect: {}", errno_text(error));
}

Result<bool> Ssh2Session::advance() {
  if (!ready() && connect_deadline_.expired()) {
    const bool connected = phase_ != Phase::connecting;
    close();
    return fail(Errc::unreachable, "no {} within {} ms",
                connected ? "completed SSH login" : "connection",
                std::chrono::duration_cast<Millis>(access_.connect_timeout).count());
  }
  if (phase_ == Phase::idle) return fail(Errc::internal, "advance() before start()");
  if (ready()) return true;
  Result<bool> result = phase_ == Phase::connecting  ? connecting()
                        : phase_ == Phase::handshake ? handshake()
                                                     : login();
  if (!result) close();
  return result;
}

Result<bool> Ssh2Session::connecting() {
  pollfd entry{fd_.get(), POLLOUT, 0};
  if (::poll(&entry, 1, 0) <= 0) return false;
  if (const int error = take_socket_error(fd_); error != 0) {
    if (addresses_.empty()) return fail(Errc::unreachable, "cannot connect: {}", errno_text(error));
    ERNSTFALL_CHECK(connect_next());
    return false;
  }
  ERNSTFALL_CHECK(begin_handshake());
  return handshake();
}

Status Ssh2Session::begin_handshake() {
  session_ = libssh2_session_init_ex(nullptr, nullptr, nullptr, this);
  if (session_ == nullptr) return fail(Errc::internal, "libssh2: out of memory");
  libssh2_session_set_blocking(session_, 0);
  set_callback(session_, LIBSSH2_CALLBACK_SEND, &on_send);
  set_callback(session_, LIBSSH2_CALLBACK_RECV, &on_receive);
  libssh2_keepalive_config(session_, 1, 2);
  const KnownHosts hosts(settings_.known_hosts, access_.host, access_.port);
  const std::vector<std::string> all = supported(session_, LIBSSH2_METHOD_HOSTKEY);
  host_key_types_.clear();
  for (const std::string& type : hosts.types())
    for (const std::string& name : signatures_of(type))
      if (contains(all, name)) host_key_types_.push_back(name);
  if (!host_key_types_.empty())
    libssh2_session_method_pref(session_, LIBSSH2_METHOD_HOSTKEY,
                                join(host_key_types_, ",").c_str());
  else
    host_key_types_ = all;
  identity_ = 0;
  phase_ = Phase::handshake;
  last_receive_ = last_ping_ = std::chrono::steady_clock::now();
  return {};
}

Result<bool> Ssh2Session::handshake() {
  const int rc = libssh2_session_handshake(session_, fd_.get());
  if (rc == LIBSSH2_ERROR_EAGAIN) return false;
  if (rc != 0) return handshake_error();
  std::size_t size = 0;
  const char* key = libssh2_session_hostkey(session_, &size, nullptr);
  if (key == nullptr) return fail(Errc::host_key, "the node showed no host key");
  const KnownHosts hosts(settings_.known_hosts, access_.host, access_.port);
  ERNSTFALL_CHECK(hosts.check(std::string_view(key, size)));
  ERNSTFALL_CHECK(check_algorithms());
  phase_ = Phase::login;
  return login();
}

tl::unexpected<Error> Ssh2Session::handshake_error() {
  const std::string library = std::string("libssh2 ") + libssh2_version(0);
  if (const auto server = parse_server_offer(first_bytes_)) {
    const SshAlgorithms ours{supported(session_, LIBSSH2_METHOD_KEX), host_key_types_,
                             supported(session_, LIBSSH2_METHOD_CRYPT_CS),
                             supported(session_, LIBSSH2_METHOD_MAC_CS)};
    const std::string missing = missing_algorithms(*server, ours, library);
    if (!missing.empty()) return fail(Errc::unsupported, "{}; {}", missing, kUseOpenssh);
    return fail(Errc::unreachable, "SSH handshake failed: {}", last_error());
  }
  if (first_bytes_.empty())
    return fail(Errc::unreachable, "the node closed the connection without a word of SSH");
  if (first_bytes_.find("SSH-") == std::string::npos)
    return fail(Errc::protocol, "no SSH server answers on this port");
  return fail(Errc::unreachable, "the node broke off the SSH handshake: {}", last_error());
}

// What ssh_config forbids: a host key signed with SHA-1, for one.
Status Ssh2Session::check_algorithms() const {
  const SshAlgorithms& allowed = settings_.allowed;
  for (const auto& [method, names] : {std::pair(LIBSSH2_METHOD_KEX, &allowed.key_exchange),
                                      std::pair(LIBSSH2_METHOD_HOSTKEY, &allowed.host_key),
                                      std::pair(LIBSSH2_METHOD_CRYPT_CS, &allowed.cipher),
                                      std::pair(LIBSSH2_METHOD_CRYPT_SC, &allowed.cipher)}) {
    const char* used = libssh2_session_methods(session_, method);
    if (used != nullptr && !names->empty() && !contains(*names, used))
      return fail(Errc::unsupported, "libssh2 would use {}, which ssh_config does not allow", used);
  }
  return {};
}

Result<bool> Ssh2Session::login() {
  const int rc = libssh2_userauth_publickey_fromfile_ex(
      session_, access_.user.data(), static_cast<unsigned>(access_.user.size()), nullptr,
      settings_.identities[identity_].c_str(), nullptr);
  if (rc == LIBSSH2_ERROR_EAGAIN) return false;
  if (rc != 0 && !is_lost(rc) && identity_ + 1 < settings_.identities.size()) {
    ++identity_;
    return login();
  }
  if (rc != 0) return login_error(rc);
  phase_ = Phase::ready;
  first_bytes_ = {};
  return true;
}

tl::unexpected<Error> Ssh2Session::login_error(int code) {
  if (is_lost(code))
    return fail(Errc::unreachable, "the node broke off the SSH login: {}", last_error());
  const SshKeyInfo key =
      classify_private_key(read_file(settings_.identities[identity_]).value_or(std::string()));
  if (key.encrypted)
    return fail(Errc::auth,
                "the private key {} has a passphrase, which cannot be asked for; {} "
                "with an agent, or a key without one",
                settings_.identities[identity_], kUseOpenssh);
  if (key.type == "ssh-rsa" && !libssh2_signs_rsa())
    return fail(Errc::auth,
                "the node refused user {} with the RSA key {}: libssh2 {} can only sign with "
                "SHA-1, which OpenSSH 8.8 and later refuse; use an ed25519 or ecdsa key, or {}",
                access_.user, settings_.identities[identity_], libssh2_version(0), kUseOpenssh);
  return fail(Errc::auth, "the node refused user {} with the key {}: {}", access_.user,
              settings_.identities[identity_], last_error());
}

Status Ssh2Session::flush() {
  if (phase_ == Phase::connecting) return {};
  while (!out_.empty()) {
    const ssize_t put = ::send(fd_.get(), out_.data(), out_.size(), MSG_NOSIGNAL);
    if (put >= 0) {
      out_.erase(0, static_cast<std::size_t>(put));
    } else if (errno == EAGAIN) {
      return {};
    } else if (errno != EINTR) {
      return fail(Errc::unreachable, "connection lost: {}", errno_text(errno));
    }
  }
  return {};
}

ssize_t Ssh2Session::on_send(libssh2_socket_t /*fd*/, const void* buffer, size_t size,
                             int /*flags*/, void** abstract) {
  auto* self = static_cast<Ssh2Session*>(*abstract);
  if (!self->fd_.valid()) return -ECONNRESET;
  self->out_.append(static_cast<const char*>(buffer), size);
  return static_cast<ssize_t>(size);
}

ssize_t Ssh2Session::on_receive(libssh2_socket_t /*fd*/, void* buffer, size_t size, int /*flags*/,
                                void** abstract) {
  auto* self = static_cast<Ssh2Session*>(*abstract);
  if (!self->fd_.valid()) return 0;  // makes libssh2 give up instead of asking to be called again
  const ssize_t got = ::recv(self->fd_.get(), buffer, size, 0);
  if (got < 0) return -errno;
  if (got > 0) self->last_receive_ = std::chrono::steady_clock::now();
  if (self->phase_ == Phase::handshake && self->first_bytes_.size() < kFirstBytes)
    self->first_bytes_.append(static_cast<const char*>(buffer), static_cast<std::size_t>(got));
  return got;
}

void Ssh2Session::close() {
  if (session_ != nullptr) {
    if (ready()) {
      libssh2_session_disconnect_ex(session_, SSH_DISCONNECT_BY_APPLICATION, "done", "");
      static_cast<void>(flush());
    }
    fd_.reset();
    for (int i = 0; i < kMaxFreeAttempts; ++i)
      if (libssh2_session_free(session_) != LIBSSH2_ERROR_EAGAIN) break;
    session_ = nullptr;
  }
  fd_.reset();
  out_.clear();
  first_bytes_.clear();
  phase_ = Phase::idle;
}

bool Ssh2Session::lost() const {
  pollfd entry{fd_.get(), POLLRDHUP, 0};
  return ::poll(&entry, 1, 0) > 0 && (entry.revents & (POLLRDHUP | POLLHUP | POLLERR)) != 0;
}

Status Ssh2Session::keep_alive() {
  const SteadyTime now = std::chrono::steady_clock::now();
  if (now - last_receive_ >= access_.keepalive * kSilencePeriods)
    return fail(Errc::unreachable, "no sign of life for {} ms",
                std::chrono::duration_cast<Millis>(now - last_receive_).count());
  if (now - last_receive_ < access_.keepalive || now - last_ping_ < access_.keepalive) return {};
  int seconds_to_next = 0;
  libssh2_keepalive_send(session_, &seconds_to_next);
  last_ping_ = now;
  return {};
}

std::string Ssh2Session::last_error() const {
  char* text = nullptr;
  libssh2_session_last_error(session_, &text, nullptr, 0);
  return text != nullptr && *text != '\0' ? std::string(text) : "no reason given";
}

}  // namespace ernstfall
