// encode: a value for the place where it stands.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace ernstfall {

std::string encode_for_url(std::string_view value);     // RFC 3986
std::string encode_for_header(std::string_view value);  // one line; RFC 2047 when it is not ASCII
std::string encode_for_json(std::string_view value);    // inside a string, without its quotes
std::string encode_nothing(std::string_view value);

// Puts values where {their name} stands; other braces stay.
using Encode = std::string (*)(std::string_view);
std::string fill(std::string_view pattern, const std::map<std::string, std::string>& values,
                 Encode encode);

}  // namespace ernstfall
