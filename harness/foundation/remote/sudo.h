// sudo: makes an ordinary user root, for every command on a node.
#pragma once

#include "harness/foundation/remote/remote.h"

namespace ernstfall {

// `argv` as root. Never asks for a password.
Argv through_sudo(const Argv& argv);

// Why commands cannot run as root, and what to do about it; empty: they can.
Result<std::string> why_not_root(Remote& remote, Deadline deadline, const std::stop_token& stop);

// Asks the node before the first command. With Sudo::required, a refusal is Errc::auth.
std::unique_ptr<Remote> with_sudo(std::unique_ptr<Remote> remote, Sudo sudo);

}  // namespace ernstfall
