// answers: splits the output of sections.sh.
#include "harness/foundation/core/answers.h"

#include "harness/foundation/core/text.h"

namespace ernstfall {

Answers::Answers(Error why) {
  // That we and the node know no common cipher does not mean that it has no disks.
  if (why.code == Errc::unsupported) why.code = Errc::unreachable;
  whole_ = tl::unexpected(std::move(why));
}

Answers::Answers(std::string_view printed) {
  Result<std::string>* section = nullptr;
  bool is_whole = false;
  for (const std::string& line : split(printed, '\n')) {
    if (line == "== end") {
      is_whole = true;
    } else if (line.starts_with("== ")) {
      section = &(sections_[line.substr(3)] = std::string());
    } else if (line.starts_with("!! ")) {
      const std::size_t name = std::min(line.find(' ', 3), line.size());
      sections_[line.substr(3, name - 3)] = fail(Errc::io, "{}", trim(line.substr(name)));
      section = nullptr;
    } else if (section != nullptr) {
      section->value().append(line).append("\n");
    }
  }
  if (is_whole) return;
  whole_ = fail(Errc::protocol, "the answer of the node is cut off");
  if (section != nullptr) *section = tl::unexpected(whole_.error());
}

void Answers::must_have(std::initializer_list<const char*> sections) {
  if (!whole_) return;
  for (const char* section : sections)
    if (!sections_.contains(section))
      sections_[section] = fail(Errc::protocol, "the node said nothing of {}", section);
}

Result<std::string> Answers::text(const std::string& section) const {
  if (const auto found = sections_.find(section); found != sections_.end()) return found->second;
  if (!whole_) return tl::unexpected(whole_.error());
  return fail(Errc::unsupported, "there is no {} here", section);
}

Result<std::vector<std::string>> Answers::lines(const std::string& section) const {
  return read_answer(*this, section, filled_lines);
}

}  // namespace ernstfall
