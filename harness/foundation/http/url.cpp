// url: joining and encoding.
#include "harness/foundation/http/url.h"

#include <curl/curl.h>
#include <openssl/evp.h>

#include <algorithm>
#include <memory>

#include "harness/foundation/core/text.h"

namespace ernstfall {

using CurlText = std::unique_ptr<char, decltype(&curl_free)>;

std::string percent_encode(std::string_view text, std::string_view keep) {
  if (text.empty()) return {};  // libcurl would take the length 0 for "up to a NUL"
  const CurlText encoded(curl_easy_escape(nullptr, text.data(), static_cast<int>(text.size())),
                         curl_free);
  std::string out = encoded.get();
  for (const char& kept : keep) out = replace_all(out, percent_encode({&kept, 1}), {&kept, 1});
  return out;
}

std::string percent_decode(const std::string& text) {
  int size = 0;
  const CurlText decoded(curl_easy_unescape(nullptr, text.c_str(), 0, &size), curl_free);
  // libcurl leaves a "%" as it is if no two hex digits follow.
  const bool is_whole = size == std::ssize(text) - 2 * std::ranges::count(text, '%');
  return is_whole ? std::string(decoded.get(), static_cast<std::size_t>(size)) : "";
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
