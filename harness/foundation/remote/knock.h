// knock: tells a slow node from an absent one without logging in. A kernel answers a TCP connection
// however busy its programs are.
#pragma once

#include <stop_token>
#include <string>

#include "harness/foundation/core/clock.h"

namespace ernstfall {

// From the weakest to the strongest.
enum class SignOfLife {
  unknown,   // the port cannot be tried from here, as behind a jump host
  none,      // no packet came back
  port,      // accepted or refused: by the node's kernel, or by whatever forwards its port
  greeting,  // a server spoke
};

// What was heard until the deadline or the stop. Use it sparingly: an SSH server counts connections
// without a login against their sender.
SignOfLife knock_at(const std::string& host, int port, Deadline deadline,
                    const std::stop_token& stop);

}  // namespace ernstfall
