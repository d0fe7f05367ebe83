// own_addresses: by who knows an address, and which networks two nodes are in; never by the name of an interface.
#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <set>

#include "harness/analysis/init/survey.h"

namespace ernstfall {
namespace {

struct Address {
  std::string ip;
  std::string bits;        // "110000000000...": 32 or 128
  std::size_t prefix = 0;  // how many of them are the network's; all: it is in none
};

// "192.0.2.11/24", "fd00::11/64", "192.0.2.11"
Address parse_address(const std::string& text) {
  Address address;
  address.ip = text.substr(0, text.find('/'));
  std::array<unsigned char, sizeof(in6_addr)> bytes{};
  const bool is_v6 = address.ip.find(':') != std::string::npos;
  if (::inet_pton(is_v6 ? AF_INET6 : AF_INET, address.ip.c_str(), bytes.data()) != 1)
    return address;
  for (std::size_t bit = 0; bit < (is_v6 ? 128U : 32U); ++bit)
    address.bits += (bytes.at(bit / 8) >> (7 - bit % 8) & 1U) != 0 ? '1' : '0';
  address.prefix = address.bits.size();
  if (const std::size_t slash = text.find('/'); slash != std::string::npos)
    address.prefix =
        std::min<std::size_t>(address.prefix, std::strtoul(&text[slash + 1], nullptr, 10));
  return address;
}

bool in_one_network(const Address& a, const Address& b) {
  const std::size_t prefix = std::max(a.prefix, b.prefix);
  return a.bits.size() == b.bits.size() && prefix < a.bits.size() &&
         a.bits.compare(0, prefix, b.bits, 0, prefix) == 0;
}

bool is_link_local(const std::string& ip) {
  return ip.starts_with("169.254.") || ip.starts_with("fe80:");
}

}  // namespace

std::vector<std::vector<std::string>> own_addresses(const std::vector<SurveyedNode>& nodes) {
  std::vector<std::vector<Address>> all;
  std::set<std::string> known;
  std::multiset<std::string> had;
  for (const SurveyedNode& node : nodes) {
    for (const std::string& address : node.reached()) known.insert(address);
    std::vector<Address>& here = all.emplace_back();
    for (const std::string& text : node.known_lines("addresses"))
      here.push_back(parse_address(text));
    std::set<std::string> once;
    for (const Address& address : here) once.insert(address.ip);
    had.insert(once.begin(), once.end());
  }
  // What several nodes have leads none of them to another one.
  for (std::vector<Address>& here : all)
    std::erase_if(here, [&had](const Address& address) { return had.count(address.ip) > 1; });
  const auto meets_another = [&all](const std::vector<Address>& here, const Address& address) {
    return !is_link_local(address.ip) &&
           std::ranges::any_of(all, [&](const std::vector<Address>& there) {
             return &there != &here && std::ranges::any_of(there, [&](const Address& other) {
               return in_one_network(address, other);
             });
           });
  };
  std::vector<std::vector<std::string>> own;
  for (const std::vector<Address>& here : all) {
    std::vector<std::string>& mine = own.emplace_back();
    for (const Address& address : here)
      if (known.contains(address.ip) || meets_another(here, address)) mine.push_back(address.ip);
  }
  return own;
}

}  // namespace ernstfall
