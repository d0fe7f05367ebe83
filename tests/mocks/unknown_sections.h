// unknown_sections: what a node has printed, with one section after the other made unknown.
#pragma once

#include <map>

#include "harness/foundation/core/node_facts.h"

namespace ernstfall::mocks {

inline constexpr const char* kWhyUnknown = "it could not be read";

// By the section's name. A later word on a section replaces an earlier one.
inline std::map<std::string, std::string> with_each_section_unknown(const std::string& printed) {
  const std::size_t end = std::min(printed.rfind("== end"), printed.size());
  std::map<std::string, std::string> all;
  for (const auto& [section, said] : NodeFacts("", printed + "\n== end").sections)
    if (said)
      all[section] = fmt::format("{}!! {} {}\n{}", printed.substr(0, end), section, kWhyUnknown,
                                 printed.substr(end));
  return all;
}

}  // namespace ernstfall::mocks
