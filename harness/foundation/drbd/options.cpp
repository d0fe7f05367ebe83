// options: words, "{", "}" and ";", whatever line they are on.
#include "harness/foundation/drbd/options.h"

#include <algorithm>
#include <optional>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

struct DrbdWord {
  char mark = 0;  // '{', '}' or ';'; 0: a word
  std::string text;
  std::string printed;
};

class DrbdWords {
 public:
  explicit DrbdWords(std::string_view text) : rest_(text) {}

  // nullopt at the end.
  Result<std::optional<DrbdWord>> next() {
    skip_blanks();
    if (rest_.empty()) return std::nullopt;
    if (kMarks.find(rest_.front()) != std::string_view::npos)
      return DrbdWord{take(1).front(), {}, {}};
    if (rest_.front() == '"') return quoted();
    const std::string word(take(std::min(rest_.find_first_of(" \t\r\n{};\"#"), rest_.size())));
    return DrbdWord{0, word, word};
  }

 private:
  static constexpr std::string_view kMarks = "{};";

  std::string_view take(std::size_t length) {
    const std::string_view taken = rest_.substr(0, length);
    rest_.remove_prefix(length);
    return taken;
  }
  void skip_blanks() {
    while (!rest_.empty()) {
      if (rest_.front() == '#')
        take(std::min(rest_.find('\n'), rest_.size()));
      else if (std::string_view(" \t\r\n").find(rest_.front()) != std::string_view::npos)
        take(1);
      else
        return;
    }
  }
  // DRBD's tools write \" and \\ in quotes.
  Result<std::optional<DrbdWord>> quoted() {
    DrbdWord word;
    for (std::size_t at = 1; at < rest_.size() && rest_[at] != '\n'; ++at) {
      if (rest_[at] == '"') {
        word.printed = take(at + 1);
        return word;
      }
      if (rest_[at] == '\\' && at + 1 < rest_.size()) ++at;
      word.text += rest_[at];
    }
    return fail(Errc::protocol, "a quote in DRBD's options has no end");
  }

  std::string_view rest_;
};

std::string in_one(const std::vector<DrbdWord>& words, std::size_t from,
                   std::string DrbdWord::*part) {
  std::string text;
  for (std::size_t i = from; i < words.size(); ++i) text += (i > from ? " " : "") + words[i].*part;
  return text;
}

}  // namespace

Result<DrbdOptions> parse_drbd_options(std::string_view text) {
  DrbdOptions options;
  std::vector<std::string> blocks;
  std::vector<DrbdWord> words;  // of the statement that is being read
  DrbdWords all(text);
  while (true) {
    ERNSTFALL_TRY(std::optional<DrbdWord> word, all.next());
    if (!word) break;
    if (word->mark == 0) {
      words.push_back(std::move(*word));
      continue;
    }
    if (word->mark == '{' && words.empty())
      return fail(Errc::protocol, "a block of DRBD's options has no name");
    if (word->mark == '}' && (blocks.empty() || !words.empty()))
      return fail(Errc::protocol, "a block of DRBD's options ends where it cannot");
    if (word->mark == '{') blocks.push_back(in_one(words, 0, &DrbdWord::printed));
    if (word->mark == '}') blocks.pop_back();
    if (word->mark == ';' && !words.empty())
      options.all.push_back({blocks, words.front().text, in_one(words, 1, &DrbdWord::text),
                             in_one(words, 1, &DrbdWord::printed)});
    words.clear();
  }
  if (!blocks.empty() || !words.empty()) return fail(Errc::protocol, "DRBD's options are cut off");
  return options;
}

bool is_drbd_quorum(std::string_view option, std::size_t members) {
  if (const auto nodes = parse_number<std::size_t>(option)) return 2 * *nodes > members;
  return option == "majority" || option == "all";
}

std::vector<std::string> DrbdOptions::values(std::string_view key) const {
  std::vector<std::string> values;
  for (const DrbdOption& option : all)
    if (option.key == key) add_once(values, option.value);
  return values;
}

bool DrbdOptions::has(std::string_view key, std::string_view value) const {
  return std::ranges::any_of(
      all, [&](const DrbdOption& option) { return option.key == key && option.value == value; });
}

}  // namespace ernstfall
