// users: how the service's users fare. Runs, nightly runs and `check` all say it in these terms.
#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "harness/foundation/core/enum_names.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

enum class Users : std::uint8_t {
  unknown,
  served,
  only_this_machine,  // others are served; this one is banned, limited or has lost its link
  maintenance,
  certificate_expired,
  logins_fail,   // the login provider is down
  uploads_fail,  // they are refused, or acknowledged and never readable
  cut_off,
};
constexpr auto enum_names(Users /*users*/) {
  return std::array{"unknown",
                    "served",
                    "only-this-machine",
                    "maintenance",
                    "certificate-expired",
                    "logins-fail",
                    "uploads-fail",
                    "cut-off"};
}

struct UsersState {
  Users state = Users::unknown;
  Text why = {};  // what was seen, and from where; empty if users are served

  bool are_served() const { return state == Users::served || state == Users::only_this_machine; }
  // Users cannot do what they came for. Unknown is neither this nor are_served().
  bool are_harmed() const { return state >= Users::maintenance; }
};

// Each `why` belongs to one state, so an error or the reason why a run ended keeps the state that it
// quotes. None: the text says nothing of users.
std::optional<UsersState> users_named_in(const Text& text);
// Whether the text says that this machine cannot see the service, which shows no harm to users.
bool hides_the_service(const Text& text);

}  // namespace ernstfall
