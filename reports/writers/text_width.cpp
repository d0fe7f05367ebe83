// text_width: padding, wrapping and short times.
#include "reports/writers/text_width.h"

#include <algorithm>
#include <array>

namespace ernstfall {
namespace {

std::size_t end_of_word(std::string_view text, std::size_t begin) {
  return std::min(text.find(' ', begin), text.size());
}

bool is_numeral(char c) {
  return c >= '0' && c <= '9';
}

bool is_unit(std::string_view word) {
  constexpr std::array<std::string_view, 14> kUnits{
      "ms", "s", "min", "h", "%", "B", "KiB", "MiB", "GiB", "TiB", "kB", "MB", "GB", "Mbit/s"};
  return std::ranges::find(kUnits, word.substr(0, word.find_first_of(".,;:)"))) != kUnits.end();
}

// A figure such as "4.3 s ± 0.4 s" counts as one word, so that no line ends inside it.
std::size_t end_of_unbreakable(std::string_view text, std::size_t begin) {
  std::size_t end = end_of_word(text, begin);
  while (end > begin && end < text.size()) {
    const std::string_view so_far = text.substr(begin, end - begin);
    const std::size_t next_end = end_of_word(text, end + 1);
    const std::string_view next = text.substr(end + 1, next_end - end - 1);
    const bool belongs = next == "±" || so_far.ends_with("±") ||
                         (is_numeral(so_far.back()) && is_unit(next)) ||
                         (so_far.ends_with(" min") && !next.empty() && is_numeral(next.front()));
    if (!belongs) break;
    end = next_end;
  }
  return end;
}

}  // namespace

std::string pad_right(std::string_view text, std::size_t width) {
  const std::size_t used = display_width(text);
  return std::string(text) + std::string(used < width ? width - used : 0, ' ');
}

std::string wrap(std::string_view text, std::size_t columns, std::size_t indent) {
  std::string result;
  std::size_t width = 0;
  std::size_t at = 0;
  while (at < text.size() && text[at] == ' ') ++at;  // leading spaces are the author's
  result.append(at, ' ');
  width = at;
  bool first = true;
  while (at < text.size()) {
    const std::size_t end = end_of_unbreakable(text, at);
    const std::string_view word = text.substr(at, end - at);
    if (!first && width + 1 + display_width(word) > columns) {
      while (!result.empty() && result.back() == ' ') result.pop_back();
      result += "\n" + std::string(indent, ' ');
      width = indent;
    } else if (!first) {
      result += ' ';
      ++width;
    }
    result += word;
    width += display_width(word);
    first = false;
    at = end + 1;
  }
  return result + "\n";
}

}  // namespace ernstfall
