// harmless_words: the programs, options and words of a runbook that are known to hold no secret.
#pragma once

#include "harness/foundation/core/text.h"

namespace ernstfall::harmless {

// A program whose plain arguments are only names, as long as it is given one of its verbs.
struct Program {
  const char* names;
  const char* verbs;    // empty: it has none
  const char* options;  // one that takes a value ends with "="

  bool has_option(const std::string& name) const;
  bool takes_value(const std::string& name) const;
};

// The program that `words` begin with; nullptr if it or its verb is not known.
const Program* program_of(std::span<const std::string> words);
// Of a known program, whose whole command is `words`.
bool is_argument(std::span<const std::string> words, const std::string& word);
bool is_value(const Program& program, const std::string& option, const std::string& value);

// The rest holds for any program.
bool is_wrapper(const std::string& word);  // it runs the command that follows
bool is_path(const std::string& word);
bool is_common_word(const std::string& word);  // a verb, a unit, an address or a word in braces
bool asks_for_secret(const std::string& option_or_variable);

}  // namespace ernstfall::harmless
