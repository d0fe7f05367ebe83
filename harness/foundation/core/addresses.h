// addresses: takes IP addresses, networks and URLs apart, and looks hosts up.
#pragma once

#include <sys/socket.h>

#include <string>
#include <vector>

#include "harness/foundation/core/files.h"

namespace ernstfall {

bool is_ip_address(const std::string& text);  // IPv4 or IPv6, without prefix or zone
// `network` is any of its addresses with the prefix: "192.0.2.11/24". False if either is malformed.
bool is_in_network(const std::string& address, const std::string& network);
bool is_private_ipv4(const std::string& address);  // by RFC 1918
// "10.77.0.255" of "10.77.0.0/24". Empty unless this is an IPv4 network by its first address.
std::string broadcast_address(const std::string& network);

// "https://cloud.example.org:8443/" gives "cloud.example.org". Empty if it is no URL.
std::string host_of_url(const std::string& url);

struct SocketAddress {
  sockaddr_storage storage{};
  socklen_t size = 0;

  int family() const { return storage.ss_family; }
  const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&storage); }
  bool same_host(const SocketAddress& other) const;  // ports and scopes aside
  std::string literal() const;
  Fd tcp_socket() const;                         // that never blocks
  int begin_connection(const Fd& socket) const;  // 0 if that has begun, else errno
};

// At least one address. May wait for a name server. Errc::unreachable.
Result<std::vector<SocketAddress>> look_up_host(const std::string& host, int port);
int take_socket_error(const Fd& socket);  // as errno; 0: there is none

}  // namespace ernstfall
