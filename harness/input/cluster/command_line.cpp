// command_line: no shell ever sees the line, so what only a shell understands is refused.
#include "harness/input/cluster/command_line.h"

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

bool needs_shell(char letter, char quote, bool begins_word) {
  if (quote == '\'') return false;
  if (letter == '$' || letter == '`') return true;
  return quote == 0 && (contains(std::string_view("|&;<>()*?\n"), letter) ||
                        (begins_word && (letter == '~' || letter == '#')));
}

bool is_escaped(char next, char quote) {
  return quote == 0 || (quote == '"' && contains(std::string_view("\"\\$`\n"), next));
}

}  // namespace

ShellLine split_shell_line(std::string_view line) {
  ShellLine split{std::vector<Argv>(1)};
  bool in_word = false;
  char& quote = split.open_quote;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char letter = line[i];
    const bool escapes = letter == '\\' && i + 1 < line.size() && is_escaped(line[i + 1], quote);
    if (escapes && line[++i] == '\n') continue;
    if (split.needs_shell == 0 && needs_shell(letter, quote, !in_word)) split.needs_shell = letter;
    const bool ends_command =
        quote == 0 && contains(std::string_view(";|&\n"), letter) && (i == 0 || line[i - 1] != '>');
    if (ends_command) split.commands.emplace_back();
    Argv& words = split.commands.back();
    const bool separates = ends_command || (quote == 0 && (letter == ' ' || letter == '\t'));
    if (!std::exchange(in_word, !separates) && !separates) {
      words.emplace_back();
      split.spans.emplace_back(escapes ? i - 1 : i, i);
    }
    if (!separates) split.spans.back().second = i + 1;
    if (quote == 0 ? letter == '"' || letter == '\'' : letter == quote)
      quote = quote == 0 ? letter : '\0';
    else if (!separates)
      words.back() += line[i];
  }
  return split;
}

std::string with_shell_arguments(std::string word, const Argv& arguments) {
  for (std::size_t i = 0; i < arguments.size(); ++i)
    word = replace_all(word, fmt::format("${}", i), arguments[i]);
  return word;
}

Result<Argv> parse_command_line(std::string_view line) {
  const ShellLine split = split_shell_line(trim(line));
  if (split.needs_shell != 0)
    return fail(
        Errc::usage, "{} needs a shell; expected one command, or sh -c 'LINE'",
        split.needs_shell == '\n' ? "a second line" : fmt::format("\"{}\"", split.needs_shell));
  if (split.open_quote != 0) return fail(Errc::usage, "expected a closing {}", split.open_quote);
  if (split.commands.front().empty()) return fail(Errc::usage, "expected a command");
  return split.commands.front();
}

std::string as_typed(const Argv& command) {
  Argv words;
  for (const std::string& word : command) {
    const bool expands = matches_glob("*{*,*}*", word) || matches_glob("*{*..*}*", word);
    const bool is_plain = !words.empty() && !word.empty() && word.front() != '=' && !expands &&
                          is_alphanumeric(word, "_-./:,={}");
    words.push_back(is_plain ? word : shell_quote_word(word));
  }
  return join(words, " ");
}

}  // namespace ernstfall
