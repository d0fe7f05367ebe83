// enum_names: what the values of an enum are called in files and in JSON, stated once beside the enum.
//
//   enum class Stage { fault, restore };
//   constexpr auto enum_names(Stage) { return std::array{"fault", "restore"}; }
//
// The names are in the order of the values. An enum that people read too returns a table of Named
// (lang/named.h) instead, in any order.
#pragma once

#include <array>
#include <optional>
#include <string_view>
#include <type_traits>

namespace ernstfall {

template <typename Enum>
concept NamedEnum = std::is_enum_v<Enum> && requires(Enum value) {
  enum_names(value);
};

// Calls `visit` with each value and its name.
template <NamedEnum Enum, typename Visit>
constexpr void for_each_name(Visit visit) {
  [[maybe_unused]] int position = 0;
  for (const auto& entry : enum_names(Enum{}))
    if constexpr (requires { entry.name; })
      visit(entry.value, entry.name);
    else
      visit(static_cast<Enum>(position++), entry);
}

template <NamedEnum Enum>
constexpr std::string_view name_of(Enum value) {
  std::string_view found;
  for_each_name<Enum>([&](Enum one, std::string_view name) {
    if (one == value) found = name;
  });
  return found;
}

template <NamedEnum Enum>
constexpr std::optional<Enum> value_named(std::string_view wanted) {
  std::optional<Enum> found;
  for_each_name<Enum>([&](Enum one, std::string_view name) {
    if (name == wanted) found = one;
  });
  return found;
}

}  // namespace ernstfall
