// login_provider: where OpenCloud sends its users to log in, and whether that place works.
//
// The test user's app token bypasses the provider, so no other request shows that it is down. A
// client needs its discovery document, and the service its keys. No request here has credentials.
#pragma once

#include <stop_token>
#include <string>

#include "harness/foundation/http/engine.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

struct LoginProvider {
  enum class State : std::uint8_t {
    works,
    broken,   // it answers with an error, or its certificate has expired
    silent,   // no answer reaches this machine
    unknown,  // this machine is turned away, or does not know its name or trust its certificate
  };
  std::string issuer;  // as the service names it
  State state = State::unknown;
  HttpRequest asked = {};    // last; the one that failed, unless it works
  std::string trouble = {};  // what came of that; empty if it works

  bool fails_here() const { return state == State::broken || state == State::silent; }
};

// Whether a failed request says nothing about the provider.
bool hides_the_provider(int status);

// Finds it as clients do: by WebFinger, by the web client's config.json, or at the service's own
// discovery document. Errc::unsupported: the service names none.
Result<LoginProvider> ask_login_provider(HttpEngine& http, const ServiceConfig& service,
                                         Deadline deadline, const std::stop_token& stop);

}  // namespace ernstfall
