// output: prints a report the way the command line asks for it.
#pragma once

#include <fmt/core.h>

#include "harness/foundation/core/installed.h"
#include "reports/render.h"

namespace ernstfall {

struct Output {
  Language language = Language::english;
  bool json = false;
  std::string format = {};  // as typed; empty: the console
  bool all = false;
  bool verbose = false;
  std::FILE* to = stdout;

  View view() const;
  void print_path(const std::filesystem::path& page) const;  // on the console only

  template <typename Report>
  void print(const Report& report, const History* history = nullptr) const {
    View how = view();
    how.history = history;
    fmt::print(to, "{}", render(report, how));
  }
};

// Reports a failure that does not end the command.
template <typename T>
void warn_on(const Result<T>& result) {
  if (!result) fmt::print(stderr, "!  {}\n", to_string(result.error()));
}

}  // namespace ernstfall
