// recorded: recognizes the English sentences that runs stored before they stored ids (stored.h),
// the titles of shipped scenarios, and the clauses that nodes and probes record in English only.
#include <fmt/args.h>

#include <algorithm>
#include <array>
#include <optional>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// Frozen: rewording recorded.inc must not change how an old run is read. The first match counts, so
// a narrow sentence stands before a wide one.
constexpr std::pair<Msg, std::string_view> kOldSentences[]{
    {Msg::rec_stopped_by_user, "stopped by the user"},
    {Msg::rec_clear_held,
     "the answer is clear after {0} runs: all held, and their times lie close together"},
    {Msg::rec_clear_violated,
     "the answer is clear after {0} runs: all violated, and their times lie close together"},
    {Msg::rec_suite_complete, "complete"},
    {Msg::rec_run_dirty, "run {0} is dirty"},
    {Msg::rec_harness_ended, "it has not ended, or the harness was killed"},
    {Msg::rec_could_not_begin, "could not begin: {0}"},
    {Msg::rec_nothing_touched, "there is no steady state to disturb, so nothing was touched"},
    {Msg::rec_not_steady, "there is no steady state to disturb, so nothing was touched: {0}"},
    {Msg::rec_redundancy_late, "redundancy was not restored in time: {0}"},
    {Msg::rec_not_stable_again, "the service did not become stable again in time"},
    {Msg::rec_volume_gave_up, "the service cannot come back by itself: no write is taken by {0}"},
    {Msg::rec_guard, "stopped by a guard: {0}"},
    {Msg::rec_guard_split_brain, "split_brain: DRBD says {0}"},
    {Msg::rec_guard_down, "service_down_for: no service probe was answered for {0}"},
    {Msg::rec_guard_errors, "service_error_rate: {0} of the answers of the last {1} were bad"},
    {Msg::rec_no_schedule, "the soak has no schedule: {0}"},
    {Msg::rec_no_way_back, "the runbook's way back cannot be journalled, so it was not begun: {0}"},
    {Msg::rec_not_seen, "the fault was not seen to take effect: {0}"},
    {Msg::rec_may_have_ended, "the fault may have ended before its time: {0}"},
    {Msg::rec_other_target, "another target of the same step could not be prepared"},
    {Msg::rec_not_applied, "{0} was not applied: {1}"},
    {Msg::rec_failing, "{0} is failing: {1}"},
    {Msg::rec_good_for, "{0} is good for {1} only"},
    {Msg::rec_not_asked_for, "{0} has not been asked for {1}"},
    {Msg::rec_nobody_watches, "no probe watches the service"},
    {Msg::rec_expected_that, "expected that {0}; instead: {1}"},
    {Msg::rec_no_answer_in, "no answer in {0}"},
    {Msg::rec_power_says_off, "the power control says off, and {0} does not answer"},
    {Msg::rec_off_and_silent, "{0}: off; SSH: {1}"},
    {Msg::rec_boot_id, "boot id changed to {0}"},
    {Msg::rec_asked_twice, "SSH, asked twice: {0}"},
    {Msg::rec_never_down, "SSH answers and the boot id is that of before: it never went down"},
    {Msg::rec_new_boot_id, "SSH answers with new boot id {0}, system {1}"},
    {Msg::rec_cut_power_for, "cut the power of {0} and give it back after {1}"},
    {Msg::rec_cut_power, "cut the power of {0}: nothing is flushed, nobody is told"},
    {Msg::rec_panic, "panic the kernel of {0} from inside"},
    {Msg::rec_reset, "reset {0} from inside"},
    {Msg::rec_reboot_at_once, "reboot {0} at once, without stopping its services"},
    {Msg::rec_reboot, "reboot {0} in good order"},
    {Msg::rec_no_node_in_time, "no node answered in time"},
};

constexpr std::pair<std::string_view, std::string_view> kQuotedClauses[]{
#include "harness/foundation/lang/quoted.inc"
};

// "1 min 41.2 s": digits, marks and the units of times and sizes.
TextValue figure_or_name(const std::string& text) {
  std::string letters;
  bool digits = false;
  for (const char c : text) {
    if (c >= '0' && c <= '9')
      digits = true;
    else if (c == ' ' && !letters.empty() && letters.back() != ' ')
      letters += ' ';
    else if (c != ' ' && c != '.')
      letters += c;
  }
  while (!letters.empty() && letters.back() == ' ') letters.pop_back();
  constexpr std::array<std::string_view, 12> kUnits{"",  "ms",  "s",   "min s", "h min s", "%",
                                                    "B", "KiB", "MiB", "GiB",   "KiB/s",   "MiB/s"};
  const bool dots = std::count(text.begin(), text.end(), '.') <= 1;
  if (digits && dots && contains(kUnits, letters)) return FigureValue{text};
  return text;
}

// The values of `text` when it is `pattern` with values: as short as possible, the last one long.
std::optional<std::vector<std::string>> match(std::string_view pattern, std::string_view text) {
  std::vector<std::string> values(10);
  std::size_t used = 0;
  while (true) {
    const std::size_t place = pattern.find('{');
    const std::string_view piece = pattern.substr(0, place);
    if (text.substr(0, piece.size()) != piece) return std::nullopt;
    text.remove_prefix(piece.size());
    if (place == std::string_view::npos) {
      if (!text.empty()) return std::nullopt;
      values.resize(used);
      return values;
    }
    const auto index = static_cast<std::size_t>(pattern[place + 1] - '0');
    pattern.remove_prefix(place + 3);
    const std::string_view next = pattern.substr(0, pattern.find('{'));
    const std::size_t end = next.empty() ? text.size() : text.find(next, 1);
    if (text.empty() || end == std::string_view::npos || index >= values.size())
      return std::nullopt;
    values[index] = std::string(text.substr(0, end));
    used = std::max(used, index + 1);
    text.remove_prefix(end);
  }
}

// A value is a figure, a nested sentence or a name.
TextValue said_again(const std::string& value) {
  Text text = recorded(value);
  if (text.id != Msg::name_only) return inner(std::move(text));
  return figure_or_name(value);
}

std::optional<std::string> clause_in_german(const std::string& english) {
  for (const auto& [clause, german] : kQuotedClauses) {
    const auto values = match(clause, english);
    if (!values) continue;
    fmt::dynamic_format_arg_store<fmt::format_context> arguments;
    for (const std::string& value : *values)
      arguments.push_back(say(Language::german, Text(Msg::name_only, {figure_or_name(value)})));
    return fmt::vformat(german, arguments);
  }
  return std::nullopt;
}

}  // namespace

std::string quoted_in_german(const std::string& english) {
  // Each part costs a level of recursion, and nothing that we record ourselves is longer.
  constexpr std::size_t kMostBytes = 1000;
  if (english.size() > kMostBytes) return english;
  std::size_t joint = english.find("; ");
  if (joint == std::string::npos) {
    if (auto german = clause_in_german(english)) return std::move(*german);
    joint = english.find(": ");
  }
  if (joint == std::string::npos) return english;
  return quoted_in_german(english.substr(0, joint)) + english.substr(joint, 2) +
         quoted_in_german(english.substr(joint + 2));
}

Text scenario_title(const std::string& english) {
  const auto is_node = [](const std::string& name) { return name.find(' ') == std::string::npos; };
  for (const MessageEntry& entry : all_messages()) {
    if (!entry.name.starts_with("title_")) continue;
    const auto nodes = match(entry.english, english);
    if (nodes && std::ranges::all_of(*nodes, is_node))
      return {entry.id, {nodes->begin(), nodes->end()}};
  }
  return english;
}

Text recorded(const std::string& english) {
  for (const auto& [id, sentence] : kOldSentences) {
    const auto values = match(sentence, english);
    if (!values) continue;
    Text text(id);
    for (const std::string& value : *values) text.values.push_back(said_again(value));
    return text;
  }
  return english;
}

}  // namespace ernstfall
