// acceptance: written and read back.
#include "harness/analysis/run/acceptance.h"

#include <array>

#include "harness/foundation/core/json.h"

namespace ernstfall {
namespace {

using State = Acceptance::State;

OrderedJson limit_json(const std::optional<Nanos>& limit) {
  return limit ? OrderedJson(to_ms(limit->count())) : OrderedJson();
}

std::optional<Nanos> limit_from(const nlohmann::json& json, const char* key) {
  const auto ms = number_of(json, key);
  return ms ? std::optional(Nanos(static_cast<std::int64_t>(*ms * 1e6))) : std::nullopt;
}

}  // namespace

std::string_view acceptance_state_name(State state) {
  constexpr std::array<std::string_view, 3> kNames{"holds", "worse", "ended"};
  return kNames.at(static_cast<std::size_t>(state));
}

OrderedJson acceptance_json(const std::optional<Acceptance>& acceptance) {
  if (!acceptance) return nullptr;
  const AcceptedOutcome& by = acceptance->by;
  return {{"state", acceptance_state_name(acceptance->state)},
          {"reason", by.reason},
          {"until", by.until},
          {"rto_max_ms", limit_json(by.rto_max)},
          {"lost_max", by.lost_max ? OrderedJson(*by.lost_max) : OrderedJson()},
          {"redundancy_max_ms", limit_json(by.redundancy_max)},
          {"worse", acceptance->worse}};
}

std::optional<Acceptance> acceptance_from(const nlohmann::json& json, const std::string& scenario) {
  if (!json.is_object() || json.empty()) return std::nullopt;
  Acceptance acceptance;
  const std::string state = text_of(json, "state");
  for (const State known : {State::holds, State::ended})
    if (state == acceptance_state_name(known)) acceptance.state = known;
  acceptance.by.scenario = scenario;
  acceptance.by.reason = text_of(json, "reason");
  acceptance.by.until = text_of(json, "until");
  acceptance.by.rto_max = limit_from(json, "rto_max_ms");
  if (const auto lost = number_of(json, "lost_max"); lost && *lost >= 0)
    acceptance.by.lost_max = static_cast<std::uint64_t>(*lost);
  acceptance.by.redundancy_max = limit_from(json, "redundancy_max_ms");
  acceptance.worse = texts_of(json, "worse");
  return acceptance;
}

}  // namespace ernstfall
