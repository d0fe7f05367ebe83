// client_engine: lets the owner's own program stand in for WebDAV, so that probes, ledger and checks
// work on any service that can store a value. The protocol is in docs/how-to/other-services.md.
//
//   PUT -> put KEY      GET -> get KEY      DELETE of a folder -> clear PREFIX
#pragma once

#include "harness/foundation/http/engine.h"

namespace ernstfall {

inline constexpr std::string_view kClientScheme = "client:";  // before a key, in place of a URL

// In place of libcurl's codes.
inline constexpr int kServiceFailed = 1000;  // as the client says
inline constexpr int kClientBroke = 1001;    // it hung, crashed or printed nonsense

// Requests without a `client` go to `http`.
std::unique_ptr<HttpEngine> with_clients(std::unique_ptr<HttpEngine> http, const RunClock& clock);

}  // namespace ernstfall
