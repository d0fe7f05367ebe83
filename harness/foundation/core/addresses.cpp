// addresses: by Boost.Asio and libcurl, whose heavy headers stay in this file.
#include "harness/foundation/core/addresses.h"

#include <curl/curl.h>
#include <netdb.h>

#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/network_v4.hpp>
#include <boost/asio/ip/network_v6.hpp>
#include <cstring>
#include <memory>

namespace ernstfall {

bool is_ip_address(const std::string& text) {
  boost::system::error_code error;
  boost::asio::ip::make_address(text, error);
  return !error && text.find('%') == std::string::npos;
}

bool is_in_network(const std::string& address, const std::string& network) {
  namespace ip = boost::asio::ip;
  boost::system::error_code bad_address;
  boost::system::error_code bad_network;
  const ip::address host = ip::make_address(address, bad_address);
  if (bad_address) return false;
  if (host.is_v4()) {
    const ip::network_v4 own = ip::make_network_v4(network, bad_network);
    return !bad_network &&
           ip::network_v4(host.to_v4(), own.prefix_length()).network() == own.network();
  }
  const ip::network_v6 own = ip::make_network_v6(network, bad_network);
  return !bad_network &&
         ip::network_v6(host.to_v6(), own.prefix_length()).network() == own.network();
}

bool is_private_ipv4(const std::string& address) {
  return is_in_network(address, "10.0.0.0/8") || is_in_network(address, "172.16.0.0/12") ||
         is_in_network(address, "192.168.0.0/16");
}

std::string broadcast_address(const std::string& network) {
  boost::system::error_code error;
  const auto parsed = boost::asio::ip::make_network_v4(network, error);
  return error || parsed != parsed.canonical() ? "" : parsed.broadcast().to_string();
}

std::string host_of_url(const std::string& url) {
  const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed(curl_url(), curl_url_cleanup);
  char* part = nullptr;
  // libcurl forgives a third slash, and would take "system" for the host of qemu:///system.
  if (url.find(":///") == url.find(':') ||
      curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(),
                   CURLU_NON_SUPPORT_SCHEME | CURLU_ALLOW_SPACE) != CURLUE_OK ||
      curl_url_get(parsed.get(), CURLUPART_HOST, &part, 0) != CURLUE_OK)
    return {};
  const std::string host = part;
  curl_free(part);
  return host.starts_with('[') ? host.substr(1, host.size() - 2) : host;
}

bool SocketAddress::same_host(const SocketAddress& other) const {
  const auto host = [](const std::string& text) { return text.substr(0, text.find('%')); };
  return host(literal()) == host(other.literal());
}

std::string SocketAddress::literal() const {
  char host[NI_MAXHOST] = {};
  if (::getnameinfo(get(), size, host, sizeof host, nullptr, 0, NI_NUMERICHOST) != 0) return {};
  return host;
}

Fd SocketAddress::tcp_socket() const {
  return Fd(::socket(family(), SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
}

int SocketAddress::begin_connection(const Fd& socket) const {
  return socket.valid() && (::connect(socket.get(), get(), size) == 0 || errno == EINPROGRESS)
             ? 0
             : errno;
}

Result<std::vector<SocketAddress>> look_up_host(const std::string& host, int port) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (const int error = ::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &hints, &found))
    return fail(Errc::unreachable, "{}", ::gai_strerror(error));
  std::vector<SocketAddress> all;
  for (const addrinfo* entry = found; entry != nullptr; entry = entry->ai_next) {
    all.push_back({.size = entry->ai_addrlen});
    std::memcpy(&all.back().storage, entry->ai_addr, entry->ai_addrlen);
  }
  ::freeaddrinfo(found);
  return all;
}

int take_socket_error(const Fd& socket) {
  int error = 0;
  socklen_t size = sizeof error;
  return ::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &error, &size) == 0 ? error : errno;
}

}  // namespace ernstfall
