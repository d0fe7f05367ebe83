// process_testing: small helpers for tests that start real programs.
#pragma once

#include <signal.h>

#include <algorithm>
#include <string>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/moments.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {

using testing_support::TempFolder;

inline ProcessSpec shell(const std::string& script) {
  return {.argv = {"sh", "-c", script}};
}

inline bool still_runs(int pid) {
  const auto ticks = process_start_ticks(pid);
  return ticks && process_alive(pid, *ticks);
}

using testing_support::eventually;

inline bool ends_soon(int pid) {
  return eventually([pid] { return !still_runs(pid); });
}

inline bool wait_for_lines(const std::string& path, std::ptrdiff_t lines) {
  return eventually([&] {
    const auto text = read_file(path);
    return text && std::count(text->begin(), text->end(), '\n') >= lines;
  });
}

}  // namespace ernstfall
