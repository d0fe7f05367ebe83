// situation: the verdict on a promotion comes first, then its reasons, then the commands.
#include "reports/pages/situation.h"

#include "harness/cluster/command_line.h"
#include "harness/lang/messages.h"

namespace ernstfall {
namespace {

// Each pair is what stands before a secret, and the characters that end it.
std::string without_secrets(std::string line) {
  constexpr const char* kWordEnd = " &'\"";
  constexpr const char* kHeaderEnd = "'\"";
  for (const auto& [before, ends] : std::initializer_list<std::pair<std::string_view, const char*>>{
           {"password=", kWordEnd},
           {"-password ", kWordEnd},
           {"token=", kWordEnd},
           {"-token ", kWordEnd},
           {"secret=", kWordEnd},
           {"apikey=", kWordEnd},
           {"api_key=", kWordEnd},
           {"authorization: ", kHeaderEnd},
           {"token: ", kHeaderEnd},
           {"-key: ", kHeaderEnd}})
    for (std::size_t at = 0; (at = lower_case(line).find(before, at)) != std::string::npos;) {
      at = std::min(line.find_first_not_of("'\"", at + before.size()), line.size());
      if (line[at] != '$') line.replace(at, line.find_first_of(ends, at) - at, "***");
    }
  std::string previous;
  for (const std::string& word : words_of(line)) {
    const bool is_url = matches_glob("*://*:*@*", word);
    const std::size_t colon = word.find(':', is_url ? word.find("//") : 0);
    if (is_url || ((previous == "-u" || previous == "--user") && colon != std::string::npos))
      line = replace_all(
          line, word,
          word.substr(0, colon) + ":***" + (is_url ? word.substr(word.rfind('@')) : ""));
    previous = word;
  }
  return line;
}

Finding promotion_finding(const Situation& situation) {
  constexpr std::array kWords{
      std::pair(Tone::between, Msg::now_not_needed), std::pair(Tone::bad, Msg::now_safe),
      std::pair(Tone::alarm, Msg::now_only_if), std::pair(Tone::alarm, Msg::now_unsafe),
      std::pair(Tone::alarm, Msg::now_split)};
  const auto [tone, word] = kWords.at(static_cast<std::size_t>(situation.promotion));
  return {tone, {word, {situation.candidate}}, {}};
}

}  // namespace

std::string printable_command(const OperatorStep& step) {
  constexpr int kPollingAttempts = 10;
  const std::string line = without_secrets(as_typed(step.run));
  // Only a wait repeats itself: a promotion that DRBD refuses must not slip through later.
  const bool polls = step.attempts >= kPollingAttempts && step.name.starts_with("wait ");
  return polls ? "until " + line + "; do sleep 1; done" : line;
}

// A pasted block has to end at its first failure: a service must not start after a failed mount.
Section procedure_section(const Procedure& procedure) {
  Section section{procedure.title, {Paragraph{procedure.note}}};
  std::string node;
  for (const OperatorStep& step : procedure.steps) {
    if (step.on != std::exchange(node, step.on))
      section.parts.emplace_back(Commands{{Msg::lint_on, {node}}, {}});
    Argv& lines = std::get<Commands>(section.parts.back()).lines;
    if (!lines.empty()) lines.back() += " &&";
    lines.push_back(printable_command(step));
  }
  return section;
}

void add_situation(const Situation& situation, Document& page) {
  Section head;
  if (situation.is_outage) {
    if (!situation.reasons.empty()) page.finding = promotion_finding(situation);
    page.finding.meaning = !situation.users_served   ? Msg::now_served_unknown
                           : *situation.users_served ? Msg::now_served
                                                     : Msg::now_not_served;
  }
  for (const Text& reason : situation.reasons) head.parts.emplace_back(Paragraph{reason});
  if (!situation.moved_from.empty()) head.parts.emplace_back(Paragraph{situation.move()});
  if (!situation.nodes.empty())
    head.parts.emplace_back(Items{{}, {situation.nodes.begin(), situation.nodes.end()}});
  if (!head.parts.empty()) page.sections.push_back(head);
  for (const Procedure& one : situation.procedures) page.sections.push_back(procedure_section(one));
}

}  // namespace ernstfall
