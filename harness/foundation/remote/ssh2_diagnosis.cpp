// ssh2_diagnosis: parsing of SSH_MSG_KEXINIT (RFC 4253, sections 4.2, 6 and 7.1).
#include "harness/foundation/remote/ssh2_diagnosis.h"

#include <fmt/core.h>

#include <algorithm>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/remote/ssh_key_file.h"

namespace ernstfall {
namespace {

constexpr unsigned char kMsgKexInit = 20;
constexpr std::size_t kCookieBytes = 16;
constexpr std::size_t kHeaderBytes = 5;  // packet length, padding length
constexpr std::size_t kNameListBytes = 300;

// A server may send other lines before the one that begins with "SSH-".
std::optional<std::string_view> after_banner(std::string_view bytes) {
  while (true) {
    const std::size_t newline = bytes.find('\n');
    if (newline == std::string_view::npos) return std::nullopt;
    const bool is_banner = bytes.substr(0, 4) == "SSH-";
    bytes.remove_prefix(newline + 1);
    if (is_banner) return bytes;
  }
}

bool common(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  return std::ranges::any_of(a, [&](const std::string& name) { return contains(b, name); });
}

}  // namespace

std::optional<SshAlgorithms> parse_server_offer(std::string_view bytes) {
  const auto packet = after_banner(bytes);
  if (!packet || packet->size() < kHeaderBytes + 1 + kCookieBytes) return std::nullopt;
  if (static_cast<unsigned char>((*packet)[kHeaderBytes]) != kMsgKexInit) return std::nullopt;
  std::string_view rest = packet->substr(kHeaderBytes + 1 + kCookieBytes);
  std::array<std::vector<std::string>, 6> lists;  // kex, host key, ciphers c2s s2c, macs c2s s2c
  for (std::vector<std::string>& list : lists) {
    const auto names = take_ssh_string(rest);
    if (!names) return std::nullopt;
    list = split(*names, ',');
  }
  return SshAlgorithms{lists[0], lists[1], lists[2], lists[4]};
}

std::string missing_algorithms(const SshAlgorithms& server, const SshAlgorithms& ours,
                               std::string_view library) {
  std::string text;
  const auto compare = [&](std::string_view kind, const std::vector<std::string>& theirs,
                           const std::vector<std::string>& known) {
    if (common(theirs, known)) return;
    text += fmt::format("{}no common {}: the node offers {}; {} knows {}", text.empty() ? "" : "; ",
                        kind, elide(join(theirs, ", "), kNameListBytes), library,
                        elide(join(known, ", "), kNameListBytes));
  };
  compare("key exchange", server.key_exchange, ours.key_exchange);
  compare("host key type", server.host_key, ours.host_key);
  compare("cipher", server.cipher, ours.cipher);
  compare("MAC", server.mac, ours.mac);
  return text;
}

}  // namespace ernstfall
