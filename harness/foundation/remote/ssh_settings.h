// ssh_settings: the one place that decides how a node is reached: host, port, user, keys,
// known_hosts files, and by which program.
//
//   SshAccess (what somebody said) + `ssh -G` (what ssh would do) -> SshSettings
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/core/result.h"
#include "harness/foundation/remote/remote.h"
#include "harness/foundation/remote/ssh2_diagnosis.h"

namespace ernstfall {

struct SshSettings {
  SshAccess access = {};          // with nothing left open of host, port and user
  Transport by = {};              // automatic: libssh2 first, and what it refuses OpenSSH decides
  Argv client = {};               // for ssh: options and host, as a person would type them
  std::string only_openssh = {};  // what libssh2 cannot do here: "proxyjump"; empty: it can
  std::vector<std::string> identities = {};   // for libssh2: private keys, in the order of ssh
  std::string unusable_key = {};              // why ssh skips an existing key; empty if it does not
  std::vector<std::string> known_hosts = {};  // the user's files, then the system's
  SshAlgorithms allowed = {};                 // by ssh_config; an empty list: all
  std::string jump = {};                      // host or program on the way; empty: there is none
  std::string master = {};  // socket of a connection that the user has open already
  bool strict = true;  // false: the user's ssh_config says for itself what to do about new hosts
};

Result<SshSettings> ssh_settings(const SshAccess& access);

// As a person would type them, without the host.
Argv ssh_options(const SshAccess& access);

// The same access with every field spelled out, for a cluster file used by another user or without
// ssh_config. Nullopt if it can only be expressed in ssh_config.
std::optional<SshAccess> said_in_full(const SshAccess& access);

// Whether this process' libssh2 signs with an RSA key as servers of today want it.
bool libssh2_signs_rsa();

}  // namespace ernstfall
