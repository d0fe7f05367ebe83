// emergency: a message counts as sent only if somebody was reached.
#include "harness/execution/run/recovery/emergency.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/execution/run/recovery/service_care.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

bool users_are_cut_off(const NodeSet& nodes, const JournalState& run, const std::stop_token& stop) {
  // An upload would leave a file behind, so it is tried only where there is no health page.
  const ServiceProof wanted{run.service.health, run.service.uploads && !run.service.health};
  if (!wanted.health && !wanted.uploads) return false;
  const UserNeeds needs = needs_of(wanted, run.run_id, nodes.cluster());
  // One failed request is no outage.
  if (ask_from_here(nodes, needs, stop).map(&Sight::is_good) == true) return false;
  const UsersState users = look_at_users(nodes, needs, LookWhen::after_fault, stop).users;
  // Our own power cut may be why no node answers, and no timer on a node will end it.
  const bool has_cut_power = std::ranges::any_of(run.undos, [](const UndoEntry& entry) {
    return !entry.clean && entry.stage == UndoEntry::Stage::fault && !entry.has_dead_man;
  });
  return !stop.stop_requested() &&
         (users.are_harmed() || (has_cut_power && users.why.id == Msg::users_nobody_answers));
}

void raise_emergency(Journal& journal, const TellOwner& tell, const Text& why) {
  const JournalState state = read_journal(journal.run_folder()).value_or(JournalState());
  if (!tell || state.owner_is_told) return;
  Text all = why;
  for (const UndoEntry& entry : state.undos) {
    if (entry.clean || !entry.applied || entry.stage != UndoEntry::Stage::fault) continue;
    all = clauses(all, with_note({Msg::end_still_open, {entry.what}}, entry.problem));
  }
  if (tell(all, journal.run_folder())) (void)journal.record("owner-told", {{"emergency", true}});
}

void call_off_emergency(Journal& journal, const TellOwner& tell) {
  const auto state = read_journal(journal.run_folder());
  if (!tell || !state || !state->owner_is_told) return;
  if (tell({}, journal.run_folder())) (void)journal.record("owner-told", {{"emergency", false}});
}

}  // namespace ernstfall
