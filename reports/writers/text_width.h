// text_width: laying out plain text that may hold characters of more than one byte.
#pragma once

#include <string>
#include <string_view>

#include "harness/foundation/core/text.h"

namespace ernstfall {

std::string pad_right(std::string_view text, std::size_t width);
// Words broken at `columns`; lines after the first are indented by `indent`. Ends with a newline.
std::string wrap(std::string_view text, std::size_t columns, std::size_t indent);

}  // namespace ernstfall
