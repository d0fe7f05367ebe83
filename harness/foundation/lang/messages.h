// messages: every sentence of the reports that can be had in more than one language, by its id.
//
// The sentences are in the *.inc files here, one MESSAGE(id, English, German) each. Places for
// values are named, as {node}, in the order in which the English first has them, or numbered.
// A report holds a Text (id and
// values), a renderer says it in a language. To add a sentence: one MESSAGE; a test compares the
// places of both languages. {0|run|runs} picks the singular if value 0 is 1, and the plural otherwise.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "embedded/message_ids.h"
#include "harness/foundation/lang/language.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

struct MessageEntry {
  Msg id;
  std::string_view name;
  std::string_view english;
  std::string_view german;
};
const std::vector<MessageEntry>& all_messages();

std::string say(Language language, const Text& text);
// The values are names.
template <typename... Names>
std::string say(Language language, Msg id, Names&&... names) {
  return say(language, Text{id, {TextValue(std::string(std::forward<Names>(names)))...}});
}
// "5 min 41.2 s ± 0.1 s", "at least 2 min 10.0 s, not recovered", "not at all", "unknown"
std::string outage_in(Language language, const OutageValue& outage);

// The message that a stored English sentence stands for; anything else is quoted as it is. Only for old
// runs, and to translate what is merely shown.
Text recorded(const std::string& english);
// A verbatim value, with those of its clauses translated that are ours (quoted.inc).
std::string quoted_in_german(const std::string& english);
// The title of a shipped scenario in every language; an owner's own title stays as it is.
Text scenario_title(const std::string& english);

}  // namespace ernstfall
