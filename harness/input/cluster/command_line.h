// command_line: a command as a person types it, and its words.
#pragma once

#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

struct ShellLine {
  std::vector<Argv> commands;  // without their quotes; ";", "|", "&" and new lines separate them
  char needs_shell = 0;        // the first character that only a shell understands
  char open_quote = 0;
  // Where each word begins and ends in the line, through all commands.
  std::vector<std::pair<std::size_t, std::size_t>> spans = {};
};
ShellLine split_shell_line(std::string_view line);
// A word of `sh -c LINE ARGUMENT...`, with the arguments in place of "$0", "$1" and so on.
std::string with_shell_arguments(std::string word, const Argv& arguments);

// Quotes and backslashes work as in a shell. Errc::usage for whatever a shell would compute.
Result<Argv> parse_command_line(std::string_view line);
// Like shell_quote(), but leaves `--replicas=0` and `{standby}` without quotes.
std::string as_typed(const Argv& command);

}  // namespace ernstfall
