// say: who hears, in a sentence for the user, what something that takes long is at.
#pragma once

#include <functional>
#include <string_view>

namespace ernstfall {

using Say = std::function<void(std::string_view)>;

}  // namespace ernstfall
