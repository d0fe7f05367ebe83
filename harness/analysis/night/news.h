// news: one piece of a night's bad news. The same trouble gives equal news in two nights, so that
// it is told once.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

namespace ernstfall {

struct News {
  enum class About : std::uint8_t { ending, scenario, users, shortage, finding, move, risk };
  About about = About::ending;
  // Which one: the name of the scenario, of the users' state, of the new Primary ...
  std::string subject = {};
  std::string trouble = {};  // only of a scenario: "violated", "fails:rpo", "slower"

  auto operator<=>(const News&) const = default;
};

// As night.json has it: "kill-prod violated", "users:cut-off", "unwell".
std::string stored_spelling(const News& news);
// The reverse. It keeps what another release has written, whatever that is.
News parse_news(std::string_view stored);

}  // namespace ernstfall
