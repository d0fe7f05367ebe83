// claims: what two faults cannot have at the same time.
#include <algorithm>
#include <optional>

#include "harness/execution/faults/plan.h"

namespace ernstfall {
namespace {

// "7789" is the range from 7789 to 7789.
std::optional<std::pair<int, int>> range_of(std::string_view word) {
  const std::size_t dash = word.find('-');
  const std::string_view from = word.substr(0, dash);
  const std::string_view to = dash == std::string_view::npos ? from : word.substr(dash + 1);
  std::pair<int, int> range;
  if (!parse_number(from, range.first) || !parse_number(to, range.second)) return std::nullopt;
  return range;
}

bool same(const std::string& a, const std::string& b) {
  if (a == b || a == "*" || b == "*") return true;
  const auto first = range_of(a);
  const auto second = range_of(b);
  return first && second && first->first <= second->second && second->first <= first->second;
}

}  // namespace

bool meet(const Claim& a, const Claim& b) {
  return std::equal(a.words.begin(), a.words.end(), b.words.begin(), b.words.end(), same);
}

const Claim* shared_claim(const FaultPlan& a, const FaultPlan& b) {
  if (a.node != b.node) return nullptr;
  for (const Claim& claim : a.claims)
    for (const Claim& other : b.claims)
      if (meet(claim, other)) return &claim;
  return nullptr;
}

}  // namespace ernstfall
