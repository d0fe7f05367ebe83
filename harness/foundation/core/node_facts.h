// node_facts: what a script has seen on one node, in named sections. A section is a text, or the
// reason why it is unknown. harness/foundation/node_scripts/sections.sh prints them.
#pragma once

#include <map>

#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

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
  // Errc::unsupported: the node has no such thing, so that there is nothing to judge. Every other
  // error: it is not known.
  Result<std::string> text(const std::string& section) const;
  Result<std::string> word(const std::string& section) const;  // without white space around it
  Result<Argv> lines(const std::string& section) const;        // none is empty
  Argv known_lines(const std::string& section) const { return lines(section).value_or(Argv()); }
};

// False for a value, and for what a node does not have.
template <typename T>
bool is_unknown(const Result<T>& fact) {
  return !fact && fact.error().code != Errc::unsupported;
}

}  // namespace ernstfall
