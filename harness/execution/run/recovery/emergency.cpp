// emergency: a message counts as sent only if somebody was reached.
#include "harness/execution/run/recovery/emergency.h"

#include <nlohmann/json.hpp>

#include "harness/execution/run/recovery/service_care.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

bool users_are_cut_off(const NodeSet& nodes, const JournalState& run, const std::stop_token& stop) {
  // An upload would leave a file behind, so it is tried only where there is no health page.
  const ServiceProof wanted{run.service.health, run.service.uploads && !run.service.health};
  if (!wanted.health && !wanted.uploads) return false;
  const ServiceProof works = prove_service(nodes, run.run_id, wanted, stop);
  return !works.health && !works.uploads && !stop.stop_requested();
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
