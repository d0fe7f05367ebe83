// result: an error as text.
#include "harness/foundation/core/result.h"

namespace ernstfall {

std::string to_string(const Error& error) {
  return error.where.empty() ? error.what : error.where + ": " + error.what;
}

}  // namespace ernstfall
