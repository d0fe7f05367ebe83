// stored: how a run records a sentence: as an id and values, next to the English for people who read
// the file. Only the ids of recorded*.inc, name_only and two_clauses are certain to stay.
//
//   "why": "reset prod from inside", "why_message": {"id": "rec_reset", "values": ["prod"]}
#pragma once

#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

// `fields` with the members `key` and `key`_message.
Json put_message(const std::string& key, const Text& text, Json fields);
// The reverse. A message that this version does not know is quoted in its English.
Text message_at(const Json& fields, const std::string& key);
// Both, in a description.
void message_field(JsonFields& fields, const std::string& key, Text& text);
// The same, but nothing is written for an empty one.
void optional_message_field(JsonFields& fields, const std::string& key, Text& text);

// A Text as one value of a description. A string is read as it is, in every language.
OrderedJson text_to_json(const Text& text, JsonStyle style);
bool text_from_json(const Json& json, Text& text);

void json_fields(JsonFields& fields, OutageValue& outage);

// An error that keeps its message, and the message of any error.
tl::unexpected<Error> fail_with(Errc code, Text text);
Text message_of(const Error& error);

}  // namespace ernstfall
