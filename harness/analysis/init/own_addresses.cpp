// own_addresses: by who knows an address, and which networks two nodes are in; never by the name of an interface.
#include <algorithm>
#include <set>

#include "harness/analysis/init/survey.h"
#include "harness/foundation/core/addresses.h"

namespace ernstfall {
namespace {

struct Address {
  std::string ip;
  std::string network;  // "192.0.2.11/24"; without a prefix it is in none
};

bool in_one_network(const Address& a, const Address& b) {
  return is_in_network(a.ip, b.network) && is_in_network(b.ip, a.network);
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
    for (const std::string& text : node.lines_seen("addresses"))
      here.push_back({text.substr(0, text.find('/')), text});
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
