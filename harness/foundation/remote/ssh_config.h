// ssh_config: what the ssh client itself would use for a host, asked by `ssh -G`.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

class SshConfig {
 public:
  // `arguments` are those of ssh, the host last. The same question is asked once in a process:
  // `Match exec` may take its time. Errc::usage for a configuration that ssh refuses.
  static Result<SshConfig> ask(const Argv& arguments);
  explicit SshConfig(std::string_view answer);  // of `ssh -G`

  // In small letters: "hostname". Empty: not set, or "none".
  std::string value(std::string_view key) const;
  std::vector<std::string> values(
      std::string_view key) const;  // "identityfile" comes several times

 private:
  std::vector<std::pair<std::string, std::string>> lines_;
};

// The public keys that the user's ssh-agent holds, as in a known_hosts file: "AAAAC3Nza...". Asked
// once in a process.
std::vector<std::string> keys_of_agent();

// For every program that may start ssh: whatever it would like to ask a person, the answer is no.
std::vector<std::pair<std::string, std::string>> ask_nobody();

}  // namespace ernstfall
