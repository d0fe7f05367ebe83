// ssh_key_file: what kind of key a file holds, without decrypting it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "harness/foundation/core/result.h"

namespace ernstfall {

struct SshKeyInfo {
  std::string type;  // "ssh-ed25519", "ssh-rsa" ...; empty when the format does not say
  bool encrypted = false;
};

SshKeyInfo classify_private_key(std::string_view file_content);

// SSH's length-prefixed string at the front of `bytes`, which is shortened by it.
std::optional<std::string_view> take_ssh_string(std::string_view& bytes);
// The type of a public key in SSH wire format: "ssh-ed25519"; empty if it is not a key.
std::string_view public_key_type(std::string_view key);
// Empty when it is no base64; white space in it is passed over.
std::string decode_base64(std::string_view text);

// Exists, is readable, and nobody else may read it.
Status check_private_key_file(const std::string& path);

}  // namespace ernstfall
