// ipv4: parses with the C library.
#include "lab/ipv4.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace ernstfall {

std::optional<std::uint32_t> parse_ipv4(const std::string& text) {
  in_addr address{};
  if (::inet_pton(AF_INET, text.c_str(), &address) != 1) return std::nullopt;
  return ntohl(address.s_addr);
}

std::optional<Ipv4Network> parse_network(const std::string& text) {
  const std::size_t slash = text.find('/');
  if (slash == std::string::npos) return std::nullopt;
  const auto base = parse_ipv4(text.substr(0, slash));
  const std::string length = text.substr(slash + 1);
  int bits = 0;
  const auto [end, ec] = std::from_chars(length.data(), length.data() + length.size(), bits);
  if (!base || ec != std::errc() || end != length.data() + length.size() || bits < 8 || bits > 29)
    return std::nullopt;
  const std::uint32_t hosts = 1U << (32U - static_cast<unsigned>(bits));
  if (*base % hosts != 0 || *base % 256 != 0) return std::nullopt;
  return Ipv4Network{*base, hosts};
}

bool is_private_ipv4(std::uint32_t address) {
  return std::ranges::any_of(std::array{"10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"},
                             [address](const char* text) {
                               const auto range = parse_network(text);
                               return range && range->contains(address);
                             });
}

}  // namespace ernstfall
