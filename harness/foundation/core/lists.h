// lists: common searches in small lists. `member` is a pointer to a member, such as &Node::name.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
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

// The items for which `holds` is true, in their order.
template <typename List, typename Holds>
List where(const List& list, Holds holds) {
  List some;
  for (const auto& item : list)
    if (std::invoke(holds, item)) some.push_back(item);
  return some;
}

// The last `most` items for which `holds` is true, the last one first.
template <typename Item, typename Holds>
std::vector<const Item*> newest(const std::vector<Item>& list, std::size_t most, Holds holds) {
  std::vector<const Item*> some;
  for (auto item = list.rbegin(); item != list.rend() && some.size() < most; ++item)
    if (std::invoke(holds, *item)) some.push_back(&*item);
  return some;
}

// The items with each value of `member`, in their order.
template <typename List, typename Member>
auto group_by(const List& list, Member member) {
  std::map<std::remove_cvref_t<decltype(std::invoke(member, list.front()))>, List> groups;
  for (const auto& item : list) groups[std::invoke(member, item)].push_back(item);
  return groups;
}

// The `member` of every item.
template <typename List, typename Member>
auto pluck(const List& list, Member member) {
  std::vector<std::remove_cvref_t<decltype(std::invoke(member, *std::begin(list)))>> values;
  for (const auto& item : list) values.push_back(std::invoke(member, item));
  return values;
}

}  // namespace ernstfall
