// news: its spelling in night.json.
#include "harness/analysis/night/news.h"

#include <array>
#include <utility>

namespace ernstfall {
namespace {

constexpr std::array<std::pair<News::About, std::string_view>, 5> kNewsPrefixes{
    {{News::About::users, "users:"},
     {News::About::shortage, "headroom:"},
     {News::About::finding, "check:"},
     {News::About::move, "primary:"},
     {News::About::risk, "risk:"}}};

}  // namespace

std::string stored_spelling(const News& news) {
  for (const auto& [about, prefix] : kNewsPrefixes)
    if (news.about == about) return std::string(prefix) + news.subject;
  return news.about == News::About::scenario ? news.subject + " " + news.trouble : news.subject;
}

News parse_news(std::string_view stored) {
  for (const auto& [about, prefix] : kNewsPrefixes)
    if (stored.starts_with(prefix)) return {about, std::string(stored.substr(prefix.size()))};
  const std::size_t space = stored.rfind(' ');
  if (space == std::string_view::npos) return {News::About::ending, std::string(stored)};
  return {News::About::scenario, std::string(stored.substr(0, space)),
          std::string(stored.substr(space + 1))};
}

}  // namespace ernstfall
