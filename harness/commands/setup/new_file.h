// new_file: a file that becomes the user's own.
#pragma once

#include <string>

#include "harness/foundation/core/result.h"

namespace ernstfall {

// Errc::refused, with the option that names another one, when there is a file already.
Error is_there(const std::string& path);
// Fails if the file exists.
Status write_new_file(const std::string& path, const std::string& text);

}  // namespace ernstfall
