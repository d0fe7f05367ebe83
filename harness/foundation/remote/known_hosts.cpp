// known_hosts: the files are read anew for each connection, as ssh does.
#include "harness/foundation/remote/known_hosts.h"

#include <openssl/hmac.h>

#include <algorithm>
#include <array>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/remote/ssh_key_file.h"

namespace ernstfall {
namespace {

constexpr std::string_view kBlanks = " \t\r";
constexpr std::size_t kMinRsaBytes = 150;  // of a key with 1024 bits; ssh passes over shorter ones

std::string_view take_field(std::string_view& line) {
  line.remove_prefix(std::min(line.find_first_not_of(kBlanks), line.size()));
  const std::string_view word = line.substr(0, line.find_first_of(kBlanks));
  line.remove_prefix(word.size());
  return word;
}

// "|1|SALT|HASH": the name's HMAC-SHA1.
bool is_hash_of(std::string_view hashed, std::string_view host) {
  const std::vector<std::string> parts = split(hashed, '|');
  if (parts.size() != 4 || parts[1] != "1") return false;
  const std::string salt = decode_base64(parts[2]);
  std::array<unsigned char, EVP_MAX_MD_SIZE> hash{};
  unsigned size = 0;
  if (HMAC(EVP_sha1(), salt.data(), static_cast<int>(salt.size()),
           reinterpret_cast<const unsigned char*>(host.data()), host.size(), hash.data(),
           &size) == nullptr)
    return false;
  return decode_base64(parts[3]) ==
         std::string_view(reinterpret_cast<const char*>(hash.data()), size);
}

}  // namespace

bool names_host(std::string_view names, std::string_view host) {
  if (names.starts_with('|')) return is_hash_of(names, host);
  bool named = false;
  for (const std::string& part : split(lower_case(names), ',')) {
    const bool is_negated = part.starts_with('!');
    if (!matches_glob(std::string_view(part).substr(is_negated ? 1 : 0), host)) continue;
    if (is_negated) return false;
    named = true;
  }
  return named;
}

std::string keyscan_hint(const std::string& host, int port, const std::string& known_hosts_file) {
  return fmt::format("compare the node's fingerprint, then: ssh-keyscan -p {} {} >> {}", port, host,
                     known_hosts_file);
}

KnownHosts::KnownHosts(const std::vector<std::string>& files, const std::string& host, int port)
    : host_(lower_case(host)),
      port_(port),
      hint_(keyscan_hint(host, port, files.empty() ? "~/.ssh/known_hosts" : files.front())) {
  for (const std::string& file : files)
    if (const auto text = read_file(file)) read(file, *text);
}

void KnownHosts::read(const std::string& file, const std::string& text) {
  const std::string with_port = port_ == 22 ? host_ : fmt::format("[{}]:{}", host_, port_);
  int number = 0;
  for (const std::string& whole : split(text, '\n')) {
    ++number;
    std::string_view line = whole;
    std::string_view names = take_field(line);
    if (names.empty() || names.front() == '#') continue;
    Marker marker = Marker::none;
    if (names.front() == '@') {
      marker = names == "@revoked" ? Marker::revoked : Marker::cert_authority;
      if (marker == Marker::cert_authority && names != "@cert-authority") continue;
      names = take_field(line);
    }
    const bool for_this_port = names_host(names, with_port);
    if (!for_this_port && !names_host(names, host_)) continue;
    std::string type(take_field(line));
    std::string key = decode_base64(take_field(line));
    if (public_key_type(key) != type || (type == "ssh-rsa" && key.size() < kMinRsaBytes)) continue;
    entries_.push_back({marker, std::move(type), std::move(key), fmt::format("{}:{}", file, number),
                        for_this_port});
  }
}

// Without a key for this port, those for the name alone count.
bool KnownHosts::decides(const Entry& entry) const {
  return entry.marker == Marker::none &&
         (entry.for_this_port || std::ranges::none_of(entries_, [](const Entry& other) {
            return other.marker == Marker::none && other.for_this_port;
          }));
}

std::vector<std::string> KnownHosts::types() const {
  std::vector<std::string> types;
  for (const Entry& entry : entries_)
    if (decides(entry)) add_once(types, entry.type);
  return types;
}

Status KnownHosts::check(std::string_view key) const {
  const std::string type(public_key_type(key));
  const Entry* other = nullptr;
  bool is_known = false;
  bool has_authority = false;
  const Entry* revoked = nullptr;
  for (const Entry& entry : entries_) {
    has_authority = has_authority || entry.marker == Marker::cert_authority;
    if (entry.marker == Marker::revoked && (revoked == nullptr || entry.key == key))
      revoked = &entry;
    if (!decides(entry) || entry.type != type) continue;
    is_known = is_known || entry.key == key;
    other = &entry;
  }
  if (revoked != nullptr && revoked->key == key)
    return fail(Errc::host_key, "its {} host key is marked as @revoked in {}", type,
                revoked->place);
  // The authority's own key may be the revoked one, which only a certificate would show.
  if (revoked != nullptr && has_authority)
    return fail(Errc::host_key, "{} revokes a key that may have signed the host's", revoked->place);
  if (is_known) return {};
  if (other != nullptr)
    return fail(Errc::host_key,
                "its {} host key is not the one in {}: another machine answers there, or it was "
                "installed anew (then remove the old line and {})",
                type, other->place, hint_);
  return fail(Errc::host_key, "its {} host key is not known; {}", type, hint_);
}

}  // namespace ernstfall
