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

// What shows that state. Each reason belongs to one state, and has one sentence.
enum class UsersReason : std::uint8_t {
  none,  // users are served, or nobody has looked
  // Users::only_this_machine
  refused_here,
  not_reached_from_here,
  locked_out_of_node,
  locked_out_of_all_nodes,
  // Users are harmed.
  maintenance,
  certificate_expired,
  logins_fail,
  uploads_fail,
  uploads_unreadable,
  health_fails,
  service_fails,
  no_writes,
  off_volume,
  // Users::unknown
  nobody_answers,  // neither the service nor any node
  link_was_down,   // this machine's, a moment ago
  login_refused,
  turned_away,  // by a ban or a rate limit, and no node shows that others are served
  maybe_locked_out,
  only_inside,  // only nodes are served, perhaps not by the users' way
  cannot_ask,   // the request cannot leave this machine
  cannot_try,   // the test user's upload cannot be made
  client_broke,
  provider_unseen,
  writes_unproven,
  no_service,
};

struct UsersState {
  Users state = Users::unknown;
  Text why = {};  // for people: what was seen, and from where; empty if users are served
  UsersReason reason = UsersReason::none;

  bool are_served() const { return state == Users::served || state == Users::only_this_machine; }
  // Users cannot do what they came for. Unknown is neither this nor are_served().
  bool are_harmed() const { return state >= Users::maintenance; }
  // This machine cannot see the service, which shows no harm to users.
  bool is_hidden() const { return reason != UsersReason::none && !are_harmed(); }
};

// The state and the sentence that belong to `reason`. `seen` fills the sentence.
UsersState users_because(UsersReason reason, std::vector<TextValue> seen = {});

// The reverse, for an error or a stored text that quotes a `why`. None: it says nothing of users.
std::optional<UsersState> users_named_in(const Text& text);

}  // namespace ernstfall
