// rates: the request rates of a run, fitted to the service's capacity before the baseline, as
// kinds::kRates records them.
#pragma once

#include <algorithm>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/json_fields.h"

namespace ernstfall {

struct RateFacts {
  // Of the wanted rates. `unknown`: it fails even at the lowest, so rates are not the cause.
  enum class Carries { all, less, unknown };
  enum class Trouble { none, late, failing };
  struct Rate {
    std::string source;
    double rate_hz = 0;
    double wanted_hz = 0;  // written in the scenario, or the default
    bool fixed = false;    // written
  };
  struct Limit {
    std::string source;
    Trouble trouble = Trouble::failing;
    std::string said;  // failing
    Nanos took{};      // late: at least
    Nanos alone{};     // late: with no other requests
  };
  Carries carries = Carries::all;
  std::vector<Rate> rates;
  std::optional<Limit> limit;  // what happened above these rates

  bool known() const { return carries != Carries::unknown; }
  bool lowered() const {
    return std::ranges::any_of(rates, [](const Rate& one) { return one.rate_hz < one.wanted_hz; });
  }
};
constexpr auto enum_names(RateFacts::Carries) {
  return std::array{"all", "less", "unknown"};
}
constexpr auto enum_names(RateFacts::Trouble) {
  return std::array{"none", "late", "failing"};
}

inline void json_fields(JsonFields& fields, RateFacts::Rate& rate) {
  fields("source", rate.source);
  fields("rate_hz", rate.rate_hz);
  fields("wanted_hz", rate.wanted_hz);
  fields("fixed", rate.fixed);
}

inline void json_fields(JsonFields& fields, RateFacts::Limit& limit) {
  fields("source", limit.source);
  fields("trouble", limit.trouble);
  if (limit.trouble != RateFacts::Trouble::late) return fields("said", limit.said);
  fields("took_ns", limit.took);
  fields("alone_ns", limit.alone);
}

inline void json_fields(JsonFields& fields, RateFacts& facts) {
  fields("carries", facts.carries);
  fields("rates", facts.rates);
  fields.if_set("limit", facts.limit);
}

}  // namespace ernstfall
