// whole_price: what all runs of a scenario cost together, if each takes its longest.
#pragma once

#include "harness/execution/suite/price.h"

namespace ernstfall {

struct WholePrice {
  std::size_t runs = 0;
  Nanos time{};
  Nanos outage{};  // as in earlier runs, or else how long faults are in effect
  std::uint64_t bytes = 0;
  bool is_measured = true;  // false: time and outage are only upper limits

  WholePrice& operator+=(const WholePrice& more);
  std::string words(bool on_twin = false) const;  // a twin has no users to cut off
};
// "at most 15 runs, each of 1 min 20.0 s or more": said before the first one.
Result<std::string> suite_cost(const Scenario& scenario);
// `each` is the price of one run.
Result<WholePrice> whole_price(const Scenario& scenario, const Price& each);

}  // namespace ernstfall
