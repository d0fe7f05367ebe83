// url: joining and encoding.
#include "harness/foundation/http/url.h"

#include <fmt/format.h>
#include <openssl/evp.h>

#include "harness/foundation/core/text.h"

namespace ernstfall {

std::string percent_encode(std::string_view text, std::string_view keep) {
  const std::string plain = "-._~" + std::string(keep);
  std::string out;
  for (const char& c : text)
    out += is_alphanumeric({&c, 1}, plain) ? std::string(1, c)
                                           : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  return out;
}

std::string base64(std::string_view text) {
  std::string out(4 * ((text.size() + 2) / 3) + 1, '\0');
  const int size = EVP_EncodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                                   reinterpret_cast<const unsigned char*>(text.data()),
                                   static_cast<int>(text.size()));
  out.resize(static_cast<std::size_t>(size));
  return out;
}

std::string join_url(std::string_view base, std::string_view path) {
  while (!base.empty() && base.back() == '/') base.remove_suffix(1);
  while (!path.empty() && path.front() == '/') path.remove_prefix(1);
  return std::string(base) + "/" + std::string(path);
}

std::string same_service(std::string_view url, std::string_view location) {
  constexpr std::string_view kScheme = "://";
  if (const auto scheme = location.find(kScheme); scheme != std::string_view::npos) {
    const auto path = location.find('/', scheme + kScheme.size());
    if (path == std::string_view::npos) return {};
    location.remove_prefix(path);
  }
  if (location.empty() || location.front() != '/') return {};
  const auto host = url.find(kScheme) + kScheme.size();
  return std::string(url.substr(0, url.find('/', host))) + std::string(location);
}

}  // namespace ernstfall
