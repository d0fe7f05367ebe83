// node_facts: what a script has seen on one node, in named sections. A section is a text, or the
// reason why it is unknown. harness/foundation/node_scripts/sections.sh prints them.
#pragma once

#include <map>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

// False for a value, and for what a node does not have.
template <typename T>
bool is_unknown(const Result<T>& fact) {
  return !fact && fact.error().code != Errc::unsupported;
}

// What a node has said of one thing. Errc::unsupported: the node has no such thing, so that there is
// nothing to judge. Every other error: it is not known.
template <typename T>
struct Fact : Result<T> {
  using Result<T>::Result;
  Fact(Result<T> said)
      : Result<T>(std::move(said)) {}  // NOLINT: it only takes a way of reading away

  // Empty where the node has no such thing. What is unknown stays so.
  Fact or_none() const { return is_unknown(*this) || this->has_value() ? *this : Fact(T()); }
  // Unknown would pass for that value. Return the error, or use Unknowns or a rule's Look.
  template <typename Value>
  T value_or(Value&&) const = delete;
};

// For a judgement that goes on without a fact, and then says what it did not know.
struct Unknowns {
  Argv reasons;  // "managers: systemctl is not there"

  // Empty where the node has no such thing, and where that is unknown, which is noted.
  template <typename T>
  T take(std::string_view what, const Result<T>& fact) {
    if (is_unknown(fact)) add_once(reasons, fmt::format("{}: {}", what, fact.error().what));
    return fact ? *fact : T();
  }
};

struct NodeFacts {
  std::string node;  // from which they were seen
  Status whole;      // else why the answer is missing or cut off
  std::map<std::string, Result<std::string>> sections;
  // When the node was asked and when it had answered, by this machine's clock, since 1970.
  double asked_s = 0;
  double answered_s = 0;
  bool was_hurried = false;  // we did not wait for the whole answer, which is not the node's fault

  NodeFacts() = default;
  // `printed` is the script's output, or why the node could not be asked.
  NodeFacts(std::string name, const Result<std::string>& printed);

  // The script prints these on every node, so one that is missing got lost.
  void must_have(std::initializer_list<const char*> names);
  bool is_silent() const { return !whole && !was_hurried; }

  bool has(const std::string& section) const;  // or may have, if that is unknown
  Fact<std::string> text(const std::string& section) const;
  Result<std::string> word(const std::string& section) const;  // without white space around it
  Fact<Argv> lines(const std::string& section) const;          // none is empty
};

}  // namespace ernstfall
