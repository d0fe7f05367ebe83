// members: finds sections of hosts, and addresses wherever DRBD's language has them.
#include "harness/foundation/drbd/members.h"

#include <algorithm>
#include <array>
#include <utility>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

std::vector<std::string> unquoted_words(std::string text) {
  std::erase(text, '"');
  return words_of(text);
}

// The address and its family, in "a address ipv4 192.0.2.11:7789" and "floating ipv6 [fd00::1]:7789".
std::string address_in(const std::string& text) {
  constexpr std::array<std::string_view, 5> kFamilies{"ipv4", "ipv6", "sdp", "ssocks", "sci"};
  const std::vector<std::string> words = unquoted_words(text);
  for (std::size_t i = 0; i + 1 < words.size(); ++i)
    if (contains(kFamilies, words[i])) return words[i] + " " + words[i + 1];
  return {};
}

}  // namespace

bool DrbdHost::is(const std::string& name, const std::vector<std::string>& addresses) const {
  return std::ranges::any_of(names,
                             [&name](const std::string& whole) {
                               return whole == name || whole.starts_with(name + ".");
                             }) ||
         std::ranges::any_of(addresses, [this](const std::string& own) {
           return !address.empty() && own.substr(0, own.find('/')) == address;
         });
}

std::string DrbdHost::text() const {
  return names.empty() ? address : names.front();
}

std::vector<DrbdMembers> drbd_members(const DrbdOptions& config) {
  std::vector<DrbdMembers> all;
  std::string resource;  // the sections that the option before was in
  std::string host;
  std::string disk;       // of hosts that name none
  bool has_disk = false;  // the host has named its own
  for (const DrbdOption& option : config.all) {
    if (option.blocks.empty() || !option.blocks[0].starts_with("resource ")) continue;
    if (option.blocks[0] != resource) {
      resource = option.blocks[0];
      all.push_back({unquoted_words(resource).back(), {}});
      host.clear();
      disk.clear();
    }
    const std::string section = option.blocks.size() > 1 ? option.blocks[1] : "";
    if (!starts_with_any(section, {"on ", "floating ", "stacked-on-top-of "})) {
      if (option.key == "disk" && disk.empty()) disk = option.value;
      continue;
    }
    std::vector<DrbdHost>& hosts = all.back().hosts;
    if (section != host) {
      host = section;
      has_disk = false;
      hosts.push_back({{}, drbd_host_of(address_in(section)), disk});
      const std::vector<std::string> words = unquoted_words(section);
      if (words.front() == "on") hosts.back().names = {words.begin() + 1, words.end()};
    }
    if (option.key == "address") hosts.back().address = drbd_host_of(address_in(option.value));
    if (option.key == "disk" && !std::exchange(has_disk, true)) hosts.back().disk = option.value;
  }
  return all;
}

std::vector<std::string> drbd_addresses(const DrbdOptions& options) {
  constexpr std::array kKeysWithAddress{"address", "host", "outside", "_this_host", "_remote_host"};
  std::vector<std::string> all;
  const auto add = [&all](const std::string& text) {
    const std::string address = address_in(text);
    if (!address.empty()) add_once(all, address);
  };
  for (const DrbdOption& option : options.all) {
    for (const std::string& block : option.blocks)
      if (block.starts_with("floating ") || block.starts_with("host ")) add(block);
    if (contains(kKeysWithAddress, option.key)) add(option.value);
  }
  return all;
}

std::string drbd_host_of(std::string_view address) {
  std::string host(address.substr(address.find(' ') + 1));
  host.resize(std::min(host.rfind(':'), host.size()));
  std::erase(host, '[');
  std::erase(host, ']');
  return host;
}

}  // namespace ernstfall
