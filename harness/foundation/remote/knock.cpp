// knock: one TCP connection to each address of a host. Nothing is sent on it.
#include "harness/foundation/remote/knock.h"

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <vector>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/parallel.h"

namespace ernstfall {
namespace {

bool socket_gets(const Fd& socket, short events, Deadline deadline, const std::stop_token& stop) {
  constexpr Nanos kLookAtStop = std::chrono::milliseconds(50);
  pollfd entry{socket.get(), events, 0};
  while (::poll(&entry, 1, deadline.at_most(kLookAtStop).remaining_ms()) <= 0)
    if (deadline.expired() || stop.stop_requested()) return false;
  return true;
}

SignOfLife knock_at_address(const addrinfo& address, Deadline deadline,
                            const std::stop_token& stop) {
  const Fd socket(::socket(address.ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket.valid()) return SignOfLife::unknown;
  int error = ::connect(socket.get(), address.ai_addr, address.ai_addrlen) == 0 ? 0 : errno;
  if (error == EINPROGRESS) {
    if (!socket_gets(socket, POLLOUT, deadline, stop)) return SignOfLife::none;
    socklen_t size = sizeof error;
    ::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &error, &size);
  }
  if (error == EHOSTUNREACH || error == ETIMEDOUT) return SignOfLife::none;
  if (error == ECONNREFUSED || error == ECONNRESET) return SignOfLife::port;
  if (error != 0) return SignOfLife::unknown;
  char first = 0;
  const bool spoke =
      socket_gets(socket, POLLIN, deadline, stop) && ::recv(socket.get(), &first, 1, 0) == 1;
  return spoke ? SignOfLife::greeting : SignOfLife::port;
}

}  // namespace

SignOfLife knock_at(const std::string& host, int port, Deadline deadline,
                    const std::stop_token& stop) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &hints, &found) != 0)
    return SignOfLife::unknown;
  std::vector<addrinfo> addresses;
  for (const addrinfo* entry = found; entry != nullptr; entry = entry->ai_next)
    addresses.push_back(*entry);
  const std::vector<SignOfLife> signs = in_parallel(addresses, [&](const addrinfo& address) {
    return knock_at_address(address, deadline, stop);
  });
  ::freeaddrinfo(found);
  return std::ranges::max(signs);
}

}  // namespace ernstfall
