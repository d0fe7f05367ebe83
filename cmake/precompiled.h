// precompiled: the library headers that most sources include.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <charconv>
#include <chrono>
#include <cmath>
#include <condition_variable>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <nlohmann/json.hpp>
#include <optional>
#include <random>
#include <set>
#include <span>
#include <stop_token>
#include <string>
#include <thread>
#include <tl/expected.hpp>
#include <variant>
#include <vector>

namespace ernstfall::precompiled {

// Never called. The templates that it uses are instantiated here, instead of in every source.
template <typename Json>
std::string use_json(const std::string& text) {
  Json json = Json::parse(text, nullptr, false);
  json = Json::parse(std::string_view(text), nullptr, false);
  json["key"] = {text, 1, 1L, 1UL, 1.0, true, nullptr, std::vector<std::string>{text}};
  const Json& constant = json;
  std::string changing = text;
  json = {{"a", changing},
          {"ab", constant},
          {"abcd", json},
          {"abcde", std::string()},
          {"abcdef", std::string_view()}};
  json[text].push_back(Json::object());
  json.update(json.at(0));
  json.erase(text);
  for (const auto& item : json.items())
    if (item.value() == json.at(text)) return json.value("key", text);
  return json.dump();
}
inline std::string use_templates(const std::string& text) {
  std::vector<std::string> list{text};
  const std::set<std::string> set(list.begin(), list.end());
  std::map<std::string, std::string> map{{text, text}};
  list.push_back(map[text]);
  list.push_back(use_json<nlohmann::json>(text));
  list.insert(list.end(), {use_json<nlohmann::ordered_json>(text)});
  std::sort(list.begin(), list.end());
  return fmt::format("{} {} {} {} {}", text, std::string_view(text), 1, set.size(), 1.0);
}

}  // namespace ernstfall::precompiled
