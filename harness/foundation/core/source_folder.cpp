// source_folder: where the program was built. In a file of its own, so that the others are the same in every clone, and a
// compiler's cache knows them.
#include <string_view>

namespace ernstfall {

std::string_view source_folder() {
  return ERNSTFALL_SOURCE_DIR;
}

}  // namespace ernstfall
