// lists: common searches in small lists. `member` is a pointer to a member, such as &Node::name.
#pragma once

#include <algorithm>
#include <functional>
#include <vector>

namespace ernstfall {

template <typename List, typename Value>
bool contains(const List& list, const Value& value) {
  return std::find(std::begin(list), std::end(list), value) != std::end(list);
}

// The first item whose `member` equals `value`, or nullptr. The list may hold items or pointers.
template <typename List, typename Member, typename Value>
auto* find_by(List&& list, Member member, const Value& value) {
  auto item = std::begin(list);
  while (item != std::end(list) && std::invoke(member, *item) != value) ++item;
  if constexpr (std::is_pointer_v<std::iter_value_t<decltype(item)>>)
    return item == std::end(list) ? nullptr : *item;
  else
    return item == std::end(list) ? nullptr : &*item;
}

template <typename List, typename Member, typename Value>
bool contains(const List& list, Member member, const Value& value) {
  return find_by(list, member, value) != nullptr;
}

template <typename List, typename Value>
void add_once(List& list, const Value& value) {
  if (!contains(list, value)) list.emplace_back(value);
}

// The `member` of every item.
template <typename List, typename Member>
auto pluck(const List& list, Member member) {
  std::vector<std::remove_cvref_t<decltype(std::invoke(member, *std::begin(list)))>> values;
  for (const auto& item : list) values.push_back(std::invoke(member, item));
  return values;
}

}  // namespace ernstfall
