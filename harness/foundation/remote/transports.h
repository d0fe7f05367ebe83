// transports: the implementations behind make_remote(), each in a file of its own.
#pragma once

#include <memory>
#include <string>

#include "harness/foundation/remote/ssh_settings.h"

namespace ernstfall {

std::unique_ptr<Remote> make_ssh2_remote(const std::string& node_name, const SshSettings& settings);
Result<std::unique_ptr<Remote>> make_openssh_remote(const std::string& node_name,
                                                    const SshSettings& settings);
std::unique_ptr<Remote> make_either_remote(const std::string& node_name,
                                           const SshSettings& settings);
std::unique_ptr<Remote> make_local_remote(const std::string& node_name);
std::unique_ptr<Remote> make_docker_remote(const std::string& node_name,
                                           const std::string& container);

}  // namespace ernstfall
