// knock: one TCP connection to each address of a host. Nothing is sent on it.
#include "harness/foundation/remote/knock.h"

#include <poll.h>

#include <algorithm>
#include <cerrno>
#include <vector>

#include "harness/foundation/core/addresses.h"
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

SignOfLife knock_at_address(const SocketAddress& address, Deadline deadline,
                            const std::stop_token& stop) {
  const Fd socket = address.tcp_socket();
  int error = address.begin_connection(socket);
  if (error == 0 && !socket_gets(socket, POLLOUT, deadline, stop)) return SignOfLife::none;
  if (error == 0) error = take_socket_error(socket);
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
  const auto addresses = look_up_host(host, port);
  if (!addresses) return SignOfLife::unknown;
  return std::ranges::max(in_parallel(*addresses, [&](const SocketAddress& address) {
    return knock_at_address(address, deadline, stop);
  }));
}

}  // namespace ernstfall
