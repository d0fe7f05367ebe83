// url: builds URLs, and encodes values for URLs and headers.
#pragma once

#include <string>
#include <string_view>

namespace ernstfall {

// RFC 3986; the characters of `keep` are not encoded either.
std::string percent_encode(std::string_view text, std::string_view keep = {});
std::string percent_decode(const std::string& text);  // empty if it is malformed
std::string base64(std::string_view text);
// `path` below a base URL, with exactly one slash in between.
std::string join_url(std::string_view base, std::string_view path);
// The path of `location`, taken from a response, at the scheme and host of `url`: a service knows its
// own name, but not always how it was reached. Empty when `location` has no path.
std::string same_service(std::string_view url, std::string_view location);

}  // namespace ernstfall
