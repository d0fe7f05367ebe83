// emergency: tells the owner that users are cut off, once for each run, and when that is over. The
// journal remembers it, so that a run and those who heal it do not repeat each other.
#pragma once

#include <filesystem>
#include <functional>

#include "harness/execution/facts/users.h"
#include "harness/execution/inject/executor.h"
#include "harness/execution/inject/journal.h"
#include "harness/execution/run/recovery/first_aid.h"

namespace ernstfall {

struct OwnerNews {
  enum class Kind : std::uint8_t {
    cut_off,
    late_cut,       // an overdue order has cut a node's power
    served_again,   // and nothing is known to be at risk
    files_at_risk,  // users are served again after a late cut
  };
  Kind kind = Kind::cut_off;
  Text what = {};
  FirstAid aid = {};
};
// False: nobody was reached.
using TellOwner =
    std::function<bool(const OwnerNews& news, const std::filesystem::path& run_folder)>;

// How users fare after all that could be done for them.
struct UsersOutcome {
  UsersState users = {Users::served};
  Text tried = {};  // what was done in vain, or why nothing was
  FirstAid aid = {};

  bool is_well() const { return users.state == Users::served; }
  Text text() const { return clauses(users.why, tried); }
};

// Asks for what worked before the run. False if nothing did.
bool users_are_cut_off(const NodeSet& nodes, const JournalState& run, const std::stop_token& stop);

// The message also names the faults that are not undone.
void raise_emergency(Journal& journal, const TellOwner& tell, const Text& why,
                     const FirstAid& aid = {});
// The run owes its users the service until this has been called with users that are served. It
// raises the emergency or calls it off, and after a late cut it lists the files at risk.
void settle_with_users(const NodeSet& nodes, Journal& journal, const TellOwner& tell,
                       const UsersOutcome& outcome);

}  // namespace ernstfall
