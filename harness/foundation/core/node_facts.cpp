// node_facts: splits the output of sections.sh.
#include "harness/foundation/core/node_facts.h"

namespace ernstfall {

NodeFacts::NodeFacts(std::string name, const Result<std::string>& printed) : node(std::move(name)) {
  if (!printed) {
    whole = tl::unexpected(printed.error());
    // That we and the node know no common cipher does not mean that it has no disks.
    if (!is_unknown(whole)) whole.error().code = Errc::unreachable;
    return;
  }
  Result<std::string>* section = nullptr;
  bool has_end = false;
  for (const std::string& line : split(*printed, '\n')) {
    if (line == "== end") {
      has_end = true;
    } else if (line.starts_with("== ")) {
      section = &(sections[line.substr(3)] = std::string());
    } else if (line.starts_with("!! ")) {
      const std::size_t end = std::min(line.find(' ', 3), line.size());
      sections[line.substr(3, end - 3)] = fail(Errc::io, "{}", trim(line.substr(end)));
      section = nullptr;
    } else if (section != nullptr) {
      section->value().append(line).append("\n");
    }
  }
  if (has_end) return;
  whole = fail(Errc::protocol, "the answer of the node is cut off");
  if (section != nullptr) *section = tl::unexpected(whole.error());
}

void NodeFacts::must_have(std::initializer_list<const char*> names) {
  for (const char* section : names)
    if (whole && !sections.contains(section))
      sections[section] = fail(Errc::protocol, "the node said nothing of {}", section);
}

bool NodeFacts::has(const std::string& section) const {
  const Result<std::string> said = text(section);
  return said || is_unknown(said);
}

Fact<std::string> NodeFacts::text(const std::string& section) const {
  if (const auto found = sections.find(section); found != sections.end()) return found->second;
  ERNSTFALL_CHECK(whole);
  return fail(Errc::unsupported, "there is no {} here", section);
}

Result<std::string> NodeFacts::word(const std::string& section) const {
  ERNSTFALL_TRY(const std::string said, text(section));
  return std::string(trim(said));
}

Fact<Argv> NodeFacts::lines(const std::string& section) const {
  ERNSTFALL_TRY(const std::string said, text(section));
  Argv all;
  for (const std::string& line : split(said, '\n'))
    if (const std::string_view some = trim(line); !some.empty()) all.emplace_back(some);
  return all;
}

}  // namespace ernstfall
