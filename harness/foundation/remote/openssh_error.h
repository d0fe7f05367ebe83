// openssh_error: what the ssh client means when it exits with 255.
#pragma once

#include <string>
#include <string_view>

#include "harness/foundation/remote/ssh_settings.h"

namespace ernstfall {

Error openssh_error(std::string_view messages, const std::string& where,
                    const SshSettings& settings);

}  // namespace ernstfall
