// ipv4: the addresses and networks of a topology, as numbers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace ernstfall {

struct Ipv4Network {
  std::uint32_t base;
  std::uint32_t hosts;  // addresses, network and broadcast included
  bool contains(std::uint32_t address) const { return address - base < hosts; }
  bool has_host(std::uint32_t address) const {
    return address > base && address < base + hosts - 1;
  }
};

std::optional<std::uint32_t> parse_ipv4(const std::string& text);
// Must end in .0, because the host's address is formed by replacing the last number with 1.
std::optional<Ipv4Network> parse_network(const std::string& text);
bool is_private_ipv4(std::uint32_t address);

}  // namespace ernstfall
