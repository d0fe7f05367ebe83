// answers: what a script said about a node, section by section (harness/foundation/node_scripts/sections.sh).
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/core/result.h"

namespace ernstfall {

class Answers {
 public:
  explicit Answers(std::string_view printed);
  // The node could not be asked: nothing is known, and this is why.
  explicit Answers(Error why);

  // What the program tells wherever it has anything to say: of these a missing one got lost.
  void must_have(std::initializer_list<const char*> sections);

  const Status& whole() const { return whole_; }
  bool empty() const { return sections_.empty(); }
  // Errc::unsupported: the node has no such thing, so that there is nothing to judge. Every other
  // error: it is not known.
  Result<std::string> text(const std::string& section) const;
  Result<std::vector<std::string>> lines(const std::string& section) const;  // none is empty

 private:
  Status whole_;
  std::map<std::string, Result<std::string>> sections_;
};

// What `read` makes of a section; its error where there is none.
template <typename Read>
auto read_answer(const Answers& answers, const std::string& section, Read read)
    -> Result<decltype(read(std::string()))> {
  const Result<std::string> text = answers.text(section);
  if (!text) return tl::unexpected(text.error());
  return read(*text);
}

}  // namespace ernstfall
