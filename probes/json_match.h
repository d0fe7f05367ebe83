// json_match: whether a JSON response has the expected content, in any formatting. Pure.
#pragma once

#include <string>
#include <string_view>

namespace ernstfall {

// Why `answer` is not a JSON object with all members of the object `expected`: "installed is false,
// not true". Empty if it is; other members of the answer do not matter.
std::string missing_in_json(std::string_view answer, std::string_view expected);

// Whether `text` consists of JSON members ("installed":true) found in some object in `answer`.
// False for any other text.
bool json_has_text(std::string_view answer, std::string_view text);

}  // namespace ernstfall
