// emergency: a message counts as sent only if somebody was reached.
#include "harness/execution/run/recovery/emergency.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/execution/run/protection/files_at_risk.h"
#include "harness/execution/run/recovery/service_care.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace emergency {
namespace {

Text list_text(const FilesAtRisk& files, const std::filesystem::path& run_folder) {
  if (!files.problem.empty()) return {Msg::notice_files_unknown, {inner(files.problem)}};
  const std::string list = (run_folder / kFilesAtRiskFile).string();
  return {Msg::notice_files_listed, {CountValue{files.count}, list}};
}

void call_off(const NodeSet& nodes, Journal& journal, const TellOwner& tell) {
  const JournalState state = journal.state();
  OwnerNews news{OwnerNews::Kind::served_again};
  if (std::optional<LateCut> cut = state.late_cut; cut && cut->had_data && !cut->files) {
    const FilesAtRisk files = list_files_of_late_cut(nodes, state, *cut, journal.run_folder());
    cut->files = files;
    journal.note(Record::late_cut, json_of(*cut));
    news = {OwnerNews::Kind::files_at_risk, list_text(files, journal.run_folder())};
  }
  if (state.open(kServiceUndoId) != nullptr)
    journal.note(Record::clean, clean_record(kServiceUndoId, "users are served"));
  const bool is_news = state.owner_is_told || news.kind == OwnerNews::Kind::files_at_risk;
  if (tell && is_news && tell(news, journal.run_folder()))
    journal.note(Record::owner_told, {{"emergency", false}});
}

// None: the run has no debt to its users, although it cannot see them.
std::optional<Open> state_while_unseen(UsersReason reason, bool was_open) {
  // Asking again would not help, or might get this machine banned.
  const bool needs_owner = reason == UsersReason::cannot_try ||
                           reason == UsersReason::client_broke ||
                           reason == UsersReason::login_refused;
  if (!was_open && reason != UsersReason::nobody_answers && reason != UsersReason::cannot_try)
    return std::nullopt;
  return needs_owner ? Open::users_unknown : Open::users_out_of_sight;
}

}  // namespace
}  // namespace emergency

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
         (users.are_harmed() || (has_cut_power && users.reason == UsersReason::nobody_answers));
}

void raise_emergency(Journal& journal, const TellOwner& tell, const Text& why,
                     const FirstAid& aid) {
  const JournalState state = journal.state();
  if (!tell || state.owner_is_told) return;
  OwnerNews news{OwnerNews::Kind::cut_off, why, aid};
  for (const UndoEntry& entry : state.undos) {
    if (entry.clean || !entry.applied || entry.stage != UndoEntry::Stage::fault) continue;
    news.what = clauses(news.what, with_note({Msg::end_still_open, {entry.what}}, entry.problem));
  }
  if (tell(news, journal.run_folder())) journal.note(Record::owner_told, {{"emergency", true}});
}

void settle_with_users(const NodeSet& nodes, Journal& journal, const TellOwner& tell,
                       const UsersOutcome& outcome) {
  if (outcome.users.are_served()) return emergency::call_off(nodes, journal, tell);
  if (outcome.users.are_harmed()) {
    journal.leave_open(service_undo(), Open::users_harmed, outcome.text());
    return raise_emergency(journal, tell, outcome.text(), outcome.aid);
  }
  const bool was_open = journal.state().open(kServiceUndoId) != nullptr;
  if (const auto state = emergency::state_while_unseen(outcome.users.reason, was_open))
    journal.leave_open(service_undo(), *state, outcome.text());
}

}  // namespace ernstfall
