// crc32c: by Boost.CRC. Every record of a history needs it, so this file is optimised in every build.
#include <boost/crc.hpp>

#include "harness/foundation/core/hash.h"

namespace ernstfall {

std::uint32_t crc32c(const void* data, std::size_t size) {
  return boost::crc<32, 0x1EDC6F41, 0xFFFFFFFF, 0xFFFFFFFF, true, true>(data, size);
}

}  // namespace ernstfall
