// encode: escaping for URLs, headers and JSON.
#include "harness/execution/notify/encode.h"

#include <algorithm>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/http/url.h"

namespace ernstfall {

std::string encode_for_url(std::string_view value) {
  return percent_encode(value);
}

std::string encode_for_header(std::string_view value) {
  // A line break would begin a header of its own.
  std::string line = on_one_line(std::string(value));
  const bool ascii =
      std::ranges::all_of(line, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
  if (ascii) return line;
  line = percent_encode(line);
  std::replace(line.begin(), line.end(), '%', '=');
  return "=?UTF-8?Q?" + line + "?=";
}

std::string encode_for_json(std::string_view value) {
  const std::string quoted = dump_json(nlohmann::json(value));
  return quoted.substr(1, quoted.size() - 2);
}

std::string encode_nothing(std::string_view value) {
  return std::string(value);
}

std::string fill(std::string_view pattern, const std::map<std::string, std::string>& values,
                 Encode encode) {
  std::string out;
  while (!pattern.empty()) {
    const std::size_t open = pattern.find('{');
    out += pattern.substr(0, open);
    if (open == std::string_view::npos) break;
    pattern.remove_prefix(open);
    const std::size_t close = pattern.find('}');
    const auto value = close == std::string_view::npos
                           ? values.end()
                           : values.find(std::string(pattern.substr(1, close - 1)));
    if (value == values.end()) {
      out += '{';
      pattern.remove_prefix(1);
    } else {
      out += encode(value->second);
      pattern.remove_prefix(close + 1);
    }
  }
  return out;
}

}  // namespace ernstfall
