// text: small string helpers, and the one place that quotes for a shell.
#pragma once

#include <charconv>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace ernstfall {

using Argv = std::vector<std::string>;
inline Argv with_more(Argv words, const Argv& more) {
  words.insert(words.end(), more.begin(), more.end());
  return words;
}

// One POSIX-shell command line that gives exactly `argv`. Everything that reaches a shell, here or
// on a node, goes through this function and no other.
std::string shell_quote(const Argv& argv);
std::string shell_quote_word(std::string_view word);

// An embedded script without its comments, on one line. Its lines must end with ";", "&&" or the like.
std::string script_on_one_line(std::string_view script);
// A command may begin with "NAME=value", as in a shell. No shell runs it, so `env` has to.
Argv with_env_for_assignments(Argv command);

// The candidate nearest to `name` by edit distance, when near enough to be a likely typo.
std::optional<std::string> nearest_name(std::string_view name,
                                        std::span<const std::string> candidates);

std::vector<std::string> split(std::string_view text, char separator);  // keeps empty parts
std::vector<std::string> words_of(std::string line);  // separated by spaces or tabs
std::string_view trim(std::string_view text);
std::string lower_case(std::string_view text);  // ASCII letters only
// What was put in is not searched again, and an empty `old` matches nowhere.
std::string replace_all(std::string text, std::string_view old, std::string_view with);
bool starts_with_any(std::string_view text, std::initializer_list<std::string_view> prefixes);
bool is_at_or_below(const std::string& path, const std::string& folder);  // by their text alone
// Whether `text` holds nothing but ASCII letters, digits and characters of `others`.
bool is_alphanumeric(std::string_view text, std::string_view others);
// In `pattern`, "*" stands for any text and "?" for any character.
bool matches_glob(std::string_view pattern, std::string_view text);
std::string join(std::span<const std::string> parts, std::string_view separator);

std::string mask_secret(std::string text,
                        std::string_view secret);  // each occurrence becomes "***"
std::string on_one_line(std::string text);         // control characters become spaces
// The bytes of the character that `text` begins with; 0 if that is not UTF-8.
std::size_t utf8_length(std::string_view text);
// The columns that a terminal needs for it.
std::size_t display_width(std::string_view text);
// First `max_bytes` of `text`, cut at a UTF-8 boundary, with "…" when something was cut.
std::string elide(std::string_view text, std::size_t max_bytes);
// "exit 1: No such file": `how` a command ended, and the last line of what it said, cut if it is long.
std::string with_last_line(std::string how, std::string_view said);

// nullopt unless all of `text` is a number that fits into T.
template <typename T>
std::optional<T> parse_number(std::string_view text) {
  T value{};
  const auto [end, ec] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (ec != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return value;
}

// The same into `value`, which is left alone when the result is false.
template <typename T>
bool parse_number(std::string_view text, T& value) {
  const std::optional<T> parsed = parse_number<T>(text);
  if (parsed) value = *parsed;
  return parsed.has_value();
}

}  // namespace ernstfall
