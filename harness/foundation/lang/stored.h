// stored: how a run records a sentence: as an id and values, next to the English for people who read
// the file. Only the ids of recorded*.inc, name_only and two_clauses are certain to stay.
//
//   "why": "reset prod from inside", "why_message": {"id": "rec_reset", "values": ["prod"]}
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

// `fields` with the members `key` and `key`_message.
nlohmann::json put_message(const std::string& key, const Text& text, nlohmann::json fields);
// The reverse. A message that this version does not know is quoted in its English.
Text message_at(const nlohmann::json& fields, const std::string& key);

// An error that keeps its message, and the message of any error.
tl::unexpected<Error> fail_with(Errc code, Text text);
Text message_of(const Error& error);

}  // namespace ernstfall
