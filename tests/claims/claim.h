// claim: one sentence of a first screen, with all that its condition may look at.
#pragma once

#include <functional>
#include <map>

#include "harness/foundation/lang/text.h"
#include "harness/input/scenario/scenario.h"
#include "tests/claims/oracle.h"

namespace ernstfall::claims {

// Rounding, and the few milliseconds between a slot and its request.
inline constexpr double kSlackMs = 60;

struct Claim {
  const Oracle& seen;
  const Scenario& scenario;
  const Text& text;
  const SeenOutage* outage = nullptr;  // the one that the screen speaks of here
  const Text* figure = nullptr;        // the value of the card on which the sentence stands

  // The sentence's values, by their place.
  double ms(std::size_t place) const { return std::get<DurationValue>(text.values.at(place)).ms; }
  std::uint64_t count(std::size_t place) const;
  OutageValue span(std::size_t place) const;
  std::string words(std::size_t place) const;

  // The card's value: a length, a lower bound without an upper one, or a count.
  OutageValue shown() const;
  std::uint64_t shown_count() const;
};

// The tables have hundreds of these parameters.
using C = const Claim&;
using O = const SeenOutage&;
using Condition = std::function<bool(const Claim&)>;

// By the sentence's name in harness/foundation/lang.
class Conditions {
 public:
  void add(const std::vector<std::string>& names, const Condition& condition);
  // For sentences about one outage, which are false if there is none.
  void add(const std::vector<std::string>& names,
           const std::function<bool(const Claim&, const SeenOutage&)>& condition);
  // For words that only join or label others.
  void add_without_claim(const std::vector<std::string>& names);

  const Condition* find(std::string_view name) const;
  const std::map<std::string, Condition, std::less<>>& all() const { return all_; }

 private:
  std::map<std::string, Condition, std::less<>> all_;
};

const Conditions& conditions();
void add_outage_conditions(Conditions& table);
void add_headline_conditions(Conditions& table);
void add_phase_conditions(Conditions& table);
void add_data_conditions(Conditions& table);
void add_run_conditions(Conditions& table);
void add_client_conditions(Conditions& table);

// Whether `length` is as wide as the samples leave it, and no wider.
bool is_length_of(const OutageValue& length, const SeenOutage& outage);
// Whether the outage had lasted `ms` at the moment `until`.
bool had_lasted(double ms, const SeenOutage& outage, TimeNs until);
// Whether the outage ended `time` after the moment `from`.
bool ended_after(const OutageValue& time, const SeenOutage& outage, TimeNs from);

}  // namespace ernstfall::claims
