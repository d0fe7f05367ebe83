// hash: SHA-256 by OpenSSL.
#include "harness/foundation/core/hash.h"

#include <openssl/crypto.h>
#include <openssl/sha.h>

#include <array>

#include "harness/foundation/core/text.h"

namespace ernstfall {

std::string sha256_hex(std::string_view bytes) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
  SHA256(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), digest.data());
  std::array<char, 2 * SHA256_DIGEST_LENGTH + 1> hex{};
  OPENSSL_buf2hexstr_ex(hex.data(), hex.size(), nullptr, digest.data(), digest.size(), '\0');
  return lower_case(hex.data());
}

}  // namespace ernstfall
