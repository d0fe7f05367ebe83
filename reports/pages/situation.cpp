// situation: the verdict on a promotion comes first, then its reasons, then the commands.
#include "reports/pages/situation.h"

#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/command_line.h"
#include "harness/input/cluster/step_secrets.h"

namespace ernstfall {
namespace {

// Says where the whole commands are; empty if nothing is masked.
Text note_on_masks(const Procedure& procedure) {
  Text note;
  for (const OperatorStep& step : procedure.steps) {
    if (!has_secrets(step)) continue;
    if (note.empty()) note = Msg::now_masked;
    if (!step.place.empty())
      note = sentences(note, {Msg::now_masked_step, {step.name, step.place}});
  }
  return note;
}

Finding promotion_finding(const outage::Advice& advice) {
  constexpr std::array kWords{
      std::pair(Tone::between, Msg::now_not_needed), std::pair(Tone::bad, Msg::now_safe),
      std::pair(Tone::alarm, Msg::now_only_if), std::pair(Tone::alarm, Msg::now_unsafe),
      std::pair(Tone::alarm, Msg::now_split)};
  auto [tone, word] = kWords.at(static_cast<std::size_t>(advice.promotion));
  if (word == Msg::now_safe && !advice.options.back().may_lose.empty()) word = Msg::now_safe_if;
  if (advice.candidate.empty() && (word == Msg::now_only_if || word == Msg::now_unsafe))
    word = Msg::now_no_candidate;
  if (advice.users == outage::Served::no && tone == Tone::between) tone = Tone::bad;
  return {tone, {word, {advice.candidate}}, {}};
}

// Empty if there is nothing to add to the advice's own word.
Text users_reason(const UsersState& users) {
  if (users.why.empty() || users.reason == UsersReason::no_service) return {};
  return {users.are_harmed()   ? Msg::now_harmed
          : users.are_served() ? Msg::now_only_here
                               : Msg::now_unknown_because,
          {inner(users.why)}};
}

Text users_sentence(const Situation& situation) {
  using outage::Served;
  const Served served = situation.advice.users;
  if (Text reason = users_reason(situation.users); served != Served::no && !reason.empty())
    return reason;
  if (served == Served::unknown) return Msg::now_served_unknown;
  if (served == Served::yes) return Msg::now_served;
  return situation.state.service_answers == true && !situation.state.is_in_maintenance &&
                 !situation.state.service_is_off_volume
             ? Msg::now_read_only_served
             : Msg::now_not_served;
}

}  // namespace

bool has_secrets(const OperatorStep& step) {
  return !mask_command(step.run, step.public_words).secrets.empty();
}

std::string printable_command(const OperatorStep& step, Secrets secrets) {
  constexpr int kPollingAttempts = 10;
  const std::string line = as_typed(
      secrets == Secrets::masked ? mask_command(step.run, step.public_words).words : step.run);
  // Only a wait repeats itself: a promotion that DRBD refuses must not slip through later.
  const bool polls = step.attempts >= kPollingAttempts && step.name.starts_with("wait ");
  return polls ? "until " + line + "; do sleep 1; done" : line;
}

// A pasted block has to end at its first failure: a service must not start after a failed mount.
Section procedure_section(const Procedure& procedure, Secrets secrets) {
  if (procedure.steps.empty() && procedure.note.empty())
    return {{}, {Paragraph{Text(procedure.title) += "."}}};
  Section section{procedure.title};
  if (const Text note =
          sentences(procedure.note, secrets == Secrets::masked ? note_on_masks(procedure) : Text());
      !note.empty())
    section.parts.emplace_back(Paragraph{note});
  std::optional<std::string> node;
  for (const OperatorStep& step : procedure.steps) {
    if (step.on != std::exchange(node, step.on))
      section.parts.emplace_back(Commands{
          step.on.empty() ? Text(Msg::now_on_this_machine) : Text(Msg::lint_on, {step.on}), {}});
    Argv& lines = std::get<Commands>(section.parts.back()).lines;
    if (!lines.empty()) lines.back() += " &&";
    lines.push_back(printable_command(step, secrets));
  }
  return section;
}

void add_situation(const Situation& situation, const View& view, Document& page) {
  Section head;
  if (situation.lock && (situation.is_outage() || !situation.moved_from.empty()))
    head.parts.emplace_back(Paragraph{
        {Msg::now_run_holds, {situation.lock->owner, duration_value(situation.lock->left)}}});
  if (situation.waits_for_run) {
    page.finding = {Tone::unclear, Msg::now_under_test, users_sentence(situation)};
  } else if (situation.is_outage()) {
    page.finding = promotion_finding(situation.advice);
    page.finding.meaning = users_sentence(situation);
    head.parts.emplace_back(Paragraph{sentences(situation.advice.reasons)});
  } else if (const Text reason = users_reason(situation.users); !reason.empty()) {
    head.parts.emplace_back(Paragraph{reason});
  }
  if (!situation.moved_from.empty()) head.parts.emplace_back(Paragraph{situation.move()});
  if (!situation.nodes.empty())
    head.parts.emplace_back(Items{{}, {situation.nodes.begin(), situation.nodes.end()}});
  if (!head.parts.empty()) page.sections.push_back(head);
  // A page is kept and passed on, while the console is there to be pasted from.
  for (const Procedure& one : situation.procedures)
    page.sections.push_back(procedure_section(
        one, view.brief() && situation.may_show_secrets ? Secrets::shown : Secrets::masked));
  const bool has_commands = std::ranges::any_of(
      situation.procedures, [](const Procedure& one) { return !one.steps.empty(); });
  if (situation.is_outage() && !situation.procedures.empty())
    page.sections.push_back(
        {{}, {Paragraph{has_commands ? Msg::now_ask_again : Msg::now_then_ask}}});
}

}  // namespace ernstfall
