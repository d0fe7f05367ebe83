// named: an enum's values, each with a stable machine-readable name and a display text.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string_view>

#include "harness/foundation/core/enum_names.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

template <typename Enum>
struct Named {
  Enum value;
  std::string_view name;
  Msg words{};
};

// What enum_names() returns for such an enum.
template <typename Enum>
using NameTable = std::span<const Named<Enum>>;

template <NamedEnum Enum>
Text words_for(Enum value) {
  for (const Named<Enum>& entry : enum_names(value))
    if (entry.value == value) return entry.words;
  return {};
}

// The entry of `value`; of one that is not in the table: the last.
template <typename Enum, std::size_t Size>
const Named<Enum>& named(const std::array<Named<Enum>, Size>& all, Enum value) {
  const auto same = std::find_if(
      all.begin(), all.end(), [value](const Named<Enum>& entry) { return entry.value == value; });
  return same == all.end() ? all.back() : *same;
}

template <typename Enum, std::size_t Size>
std::optional<Enum> value_named(const std::array<Named<Enum>, Size>& all, std::string_view name) {
  const auto same = std::ranges::find(all, name, &Named<Enum>::name);
  return same == all.end() ? std::nullopt : std::optional(same->value);
}

}  // namespace ernstfall
