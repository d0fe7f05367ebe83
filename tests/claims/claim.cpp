// claim: a sentence's values, and the comparisons that many conditions share.
#include "tests/claims/claim.h"

#include <cmath>

namespace ernstfall::claims {

std::uint64_t Claim::count(std::size_t place) const {
  const TextValue& value = text.values.at(place);
  if (const auto* number = std::get_if<NumberValue>(&value))
    return static_cast<std::uint64_t>(std::llround(number->value));
  return std::get<CountValue>(value).count;
}

OutageValue Claim::span(std::size_t place) const {
  return std::get<OutageValue>(text.values.at(place));
}

std::string Claim::words(std::size_t place) const {
  return Text(Msg{}, {text.values.at(place)}).english();
}

OutageValue Claim::shown() const {
  if (figure == nullptr || figure->values.empty()) return {};
  const TextValue& value = figure->values.front();
  if (const auto* bound = std::get_if<DurationValue>(&value)) return {bound->ms, {}, true};
  const auto* length = std::get_if<OutageValue>(&value);
  return length != nullptr ? *length : OutageValue();
}

std::uint64_t Claim::shown_count() const {
  return std::get<CountValue>(figure->values.at(0)).count;
}

void Conditions::add(const std::vector<std::string>& names, const Condition& condition) {
  for (const std::string& name : names)
    if (!all_.emplace(name, condition).second)
      throw std::logic_error("two conditions for the sentence " + name);
}

void Conditions::add(const std::vector<std::string>& names,
                     const std::function<bool(const Claim&, const SeenOutage&)>& condition) {
  add(names, Condition([condition](const Claim& claim) {
        return claim.outage != nullptr && condition(claim, *claim.outage);
      }));
}

void Conditions::add_without_claim(const std::vector<std::string>& names) {
  add(names, [](const Claim&) { return true; });
}

const Condition* Conditions::find(std::string_view name) const {
  const auto found = all_.find(name);
  return found == all_.end() ? nullptr : &found->second;
}

const Conditions& conditions() {
  static const Conditions kTable = [] {
    Conditions table;
    for (const auto add : {add_outage_conditions, add_headline_conditions, add_phase_conditions,
                           add_data_conditions, add_run_conditions, add_client_conditions})
      add(table);
    return table;
  }();
  return kTable;
}

bool is_length_of(const OutageValue& length, const SeenOutage& outage) {
  const Failures& lead = outage.lead();
  if (!length.lower_ms || !length.observed || *length.lower_ms < to_ms(lead.proven) - kSlackMs)
    return false;
  if (!length.upper_ms)
    return outage.ended_by == kNever &&
           *length.lower_ms <= to_ms(outage.ended_after - outage.began_after) + kSlackMs;
  const TimeNs first_sent = std::max(lead.first_sent, lead.last_good_sent);
  return *length.lower_ms <= *length.upper_ms &&
         *length.upper_ms >= to_ms(lead.answered_at - first_sent) - kSlackMs &&
         *length.upper_ms <= to_ms(outage.ended_by - outage.began_after) + kSlackMs;
}

bool had_lasted(double ms, const SeenOutage& outage, TimeNs until) {
  const Failures& lead = outage.lead();
  return until != kNever && ms <= to_ms(until - outage.began_after) + kSlackMs &&
         (!outage.is_unbroken() ||
          ms >= to_ms(std::min(until, lead.last_sent) - lead.first_ended) - kSlackMs);
}

bool ended_after(const OutageValue& time, const SeenOutage& outage, TimeNs from) {
  const Failures& lead = outage.lead();
  // The time is a difference of two lengths, so it is as uncertain as the outage's start.
  const double most_ms = to_ms(outage.ended_by - std::min(from, lead.last_sent) + lead.first_ended -
                               outage.began_after);
  return from != kNever && time.lower_ms && time.upper_ms &&
         (!outage.is_unbroken() || *time.lower_ms >= to_ms(lead.last_sent - from) - kSlackMs) &&
         *time.lower_ms <= to_ms(outage.ended_by - from) + kSlackMs &&
         *time.upper_ms >= to_ms(lead.answered_at - from) - kSlackMs &&
         (!outage.is_unbroken() || *time.upper_ms <= most_ms + kSlackMs);
}

}  // namespace ernstfall::claims
