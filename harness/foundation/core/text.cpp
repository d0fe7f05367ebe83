// text: quoting, edit distance, splitting.
#include "harness/foundation/core/text.h"

#include <fnmatch.h>
#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <numeric>

namespace ernstfall {

std::string shell_quote_word(std::string_view word) {
  static constexpr std::string_view kPlain =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-./:,+@%";
  if (!word.empty() && word.find_first_not_of(kPlain) == std::string_view::npos)
    return std::string(word);
  std::string quoted = "'";
  for (const char c : word) {
    if (c == '\'')
      quoted += "'\\''";
    else
      quoted += c;
  }
  return quoted + "'";
}

std::string shell_quote(const Argv& argv) {
  std::string line;
  for (const std::string& word : argv) {
    if (!line.empty()) line += ' ';
    line += shell_quote_word(word);
  }
  return line;
}

namespace {

// The first character, and its bytes.
std::pair<utf8proc_int32_t, std::size_t> decode_utf8(std::string_view text) {
  utf8proc_int32_t character = 0;
  const utf8proc_ssize_t bytes = utf8proc_iterate(
      reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text), &character);
  return {character, bytes < 0 ? 0 : static_cast<std::size_t>(bytes)};
}

std::size_t edit_distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::size_t diagonal = row[0];
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t above = row[j];
      row[j] = std::min({above + 1, row[j - 1] + 1, diagonal + (a[i - 1] == b[j - 1] ? 0U : 1U)});
      diagonal = above;
    }
  }
  return row[b.size()];
}

}  // namespace

std::string script_on_one_line(std::string_view script) {
  Argv lines;
  for (const std::string& line : split(script, '\n'))
    if (!line.empty() && !starts_with_any(line, {"#", ": script "})) lines.emplace_back(trim(line));
  return replace_all(join(lines, " "), " \\ ", " ");
}

Argv with_env_for_assignments(Argv command) {
  const std::size_t equals = command.empty() ? 0 : command.front().find('=');
  if (equals != 0 && equals != std::string::npos &&
      is_alphanumeric(command.front().substr(0, equals), "_"))
    command.insert(command.begin(), "env");
  return command;
}

std::optional<std::string> nearest_name(std::string_view name,
                                        std::span<const std::string> candidates) {
  const std::string* best = nullptr;
  std::size_t best_distance = std::max<std::size_t>(2, name.size() / 3) + 1;
  for (const std::string& candidate : candidates) {
    const std::size_t distance = edit_distance(name, candidate);
    if (distance < best_distance && distance < candidate.size()) {
      best_distance = distance;
      best = &candidate;
    }
  }
  if (best == nullptr) return std::nullopt;
  return *best;
}

std::vector<std::string> split(std::string_view text, char separator) {
  std::vector<std::string> parts;
  std::size_t begin = 0;
  while (true) {
    const std::size_t end = text.find(separator, begin);
    parts.emplace_back(text.substr(begin, end - begin));
    if (end == std::string_view::npos) return parts;
    begin = end + 1;
  }
}

std::string_view trim(std::string_view text) {
  static constexpr std::string_view kSpace = " \t\r\n\f\v";
  const std::size_t begin = text.find_first_not_of(kSpace);
  if (begin == std::string_view::npos) return {};
  return text.substr(begin, text.find_last_not_of(kSpace) - begin + 1);
}

std::string join(std::span<const std::string> parts, std::string_view separator) {
  std::string joined;
  for (const std::string& part : parts) {
    if (&part != &parts.front()) joined += separator;
    joined += part;
  }
  return joined;
}

std::size_t utf8_length(std::string_view text) {
  return decode_utf8(text).second;
}

std::size_t display_width(std::string_view text) {
  std::size_t columns = 0;
  while (!text.empty()) {
    const auto [character, bytes] = decode_utf8(text);
    columns += bytes <= 1 ? 1 : static_cast<std::size_t>(utf8proc_charwidth(character));
    text.remove_prefix(std::max<std::size_t>(bytes, 1));
  }
  return columns;
}

std::string elide(std::string_view text, std::size_t max_bytes) {
  if (text.size() <= max_bytes) return std::string(text);
  std::size_t end = max_bytes;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
  return std::string(text.substr(0, end)) + "…";
}

Argv filled_lines(std::string_view text) {
  Argv lines;
  for (const std::string& line : split(text, '\n'))
    if (!trim(line).empty()) lines.emplace_back(trim(line));
  return lines;
}

std::string with_last_line(std::string how, std::string_view said) {
  constexpr std::size_t kMaxSaidBytes = 300;
  std::string_view last = trim(said);
  if (const std::size_t newline = last.rfind('\n'); newline != std::string_view::npos)
    last = trim(last.substr(newline + 1));
  if (!last.empty()) how += ": " + elide(last, kMaxSaidBytes);
  return how;
}

std::vector<std::string> words_of(std::string line) {
  std::replace(line.begin(), line.end(), '\t', ' ');
  std::vector<std::string> words = split(line, ' ');
  std::erase(words, "");
  return words;
}

bool starts_with_any(std::string_view text, std::initializer_list<std::string_view> prefixes) {
  return std::ranges::any_of(prefixes,
                             [text](std::string_view one) { return text.starts_with(one); });
}

std::string lower_case(std::string_view text) {
  std::string small(text);
  std::transform(small.begin(), small.end(), small.begin(),
                 [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return small;
}

bool matches_glob(std::string_view pattern, std::string_view text) {
  const std::string without_sets = replace_all(std::string(pattern), "[", "[[]");
  return ::fnmatch(without_sets.c_str(), std::string(text).c_str(), FNM_NOESCAPE) == 0;
}

bool is_at_or_below(const std::string& path, const std::string& folder) {
  return (path + "/").starts_with(folder + "/");
}

bool is_alphanumeric(std::string_view text, std::string_view others) {
  return std::ranges::all_of(text, [others](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || others.find(c) != others.npos;
  });
}

std::string replace_all(std::string text, std::string_view old, std::string_view with) {
  if (old.empty()) return text;
  for (std::size_t at = 0; (at = text.find(old, at)) != text.npos; at += with.size())
    text.replace(at, old.size(), with);
  return text;
}

std::string mask_secret(std::string text, std::string_view secret) {
  return replace_all(std::move(text), secret, "***");
}

std::string on_one_line(std::string text) {
  for (char& c : text)
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7F) c = ' ';
  return text;
}

}  // namespace ernstfall
