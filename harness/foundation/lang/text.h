// text: a sentence as an id and values, not yet in any language. Checks and reports
// keep these; they become words only when printed.
//
// The ids are in messages.h, which only code that makes sentences includes: a new sentence does
// not build the whole program again.
#pragma once

#include <concepts>
#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "harness/foundation/core/clock.h"

namespace ernstfall {

enum class Msg : std::uint16_t;
struct Text;

struct DurationValue {
  double ms = 0;
};
// An outage, with the same bounds as RtoResult.
struct OutageValue {
  std::optional<double> lower_ms;
  std::optional<double> upper_ms;
  bool observed = false;
  // It lasted this long until the test ended it, so without the test it would have lasted longer.
  std::optional<double> ended_by_test_ms = {};

  // "At least 0 ms" would say nothing.
  bool has_bound() const { return ended_by_test_ms.value_or(0) > 0; }
  OutageValue whole() const { return {lower_ms, upper_ms, observed}; }  // whoever ended it
  OutageValue after_test() const;  // the part after that, which is the cluster's own
};
struct CountValue {
  std::uint64_t count = 0;  // "1,204"
};
struct NumberValue {
  double value = 0;  // without marks between thousands
  int decimals = 1;
};
// Numbers and units as English writes them ("100.0 MiB/s"), and nothing else.
struct FigureValue {
  std::string english;
};

// A moment as the history has it ("2026-11-23T03:12:05.123Z"), to the minute.
struct UtcValue {
  std::string utc;
};

// Words that come from a file in both languages, such as a remedy's.
struct Phrase {
  std::string english;
  std::string german;  // empty: the English one stands in
};

// A name or something that a node said stays as it is; several Texts are joined by commas, or by
// semicolons where one of them has a comma.
using TextValue = std::variant<std::string, DurationValue, OutageValue, CountValue, NumberValue,
                               FigureValue, UtcValue, Phrase, std::vector<Text>>;

struct Text {
  Msg id{};  // the first message is "{0}": nothing but its value, or nothing at all
  std::vector<TextValue> values;

  Text() = default;
  Text(Msg message,
       std::vector<TextValue> with = {});  // NOLINT: a message without values is a Text
  // Verbatim in every language: a name, a node's output, or the owner's own words.
  Text(std::string verbatim);       // NOLINT
  Text(const char* verbatim);       // NOLINT
  Text(std::string_view verbatim);  // NOLINT

  // A number or a time on its own.
  template <typename Value>
  requires std::is_aggregate_v<Value> && std::convertible_to<Value, TextValue> Text(Value value)
      : values{TextValue(std::move(value))} {}  // NOLINT

  bool empty() const;
  std::vector<Text> parts() const;  // the Texts directly inside it
  bool has(Msg message) const;      // at any depth
  bool quotes(const Text& other) const;
  std::string english() const;
  explicit operator std::string() const { return english(); }
  // Right behind it, without anything between the two.
  Text& operator+=(const Text& more);

  // Compares the English wording. Hidden friends, so that two strings are never compared as Texts.
  template <std::convertible_to<std::string_view> Words>
  friend bool operator==(const Text& text, const Words& english) {
    return text.english() == std::string_view(english);
  }
  friend bool operator==(const Text& a, const Text& b) { return a.english() == b.english(); }
  friend std::ostream& operator<<(std::ostream& out, const Text& text) { return text.print(out); }

 private:
  std::ostream& print(std::ostream& out) const;  // in English
};

// A Text inside another one.
TextValue inner(Text text);
// "{0}; {1}" and "{0} {1}"; one alone where the other is empty.
Text clauses(const Text& first, const Text& second);
Text sentences(const Text& first, const Text& second);
Text sentences(const std::vector<Text>& all);
Text labelled(const Text& label, const Text& text);  // "label: text"
Text with_note(const Text& text, const Text& note);  // "text (note)", or the text alone

inline DurationValue duration_value(Nanos duration) {
  return {static_cast<double>(duration.count()) / 1e6};
}
inline NumberValue plain_number(std::uint64_t value) {
  return {static_cast<double>(value), 0};
}
// As few digits as it needs: "5", "2.5".
FigureValue short_number(double value);
inline NumberValue seconds_value(TimeNs at) {
  return {to_seconds(at), 1};
}

}  // namespace ernstfall
