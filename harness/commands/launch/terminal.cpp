// terminal: TERM and NO_COLOR.
#include "harness/commands/launch/terminal.h"

#include <unistd.h>

#include <cstdlib>
#include <cstring>

#include "harness/foundation/core/environment.h"

namespace ernstfall {

bool smart_terminal(int fd) {
  const char* term = std::getenv("TERM");
  return ::isatty(fd) == 1 && term != nullptr && std::strcmp(term, "dumb") != 0;
}

bool colour_wanted() {
  return environment_value("NO_COLOR").empty();
}

bool colour_on_stdout() {
  return colour_wanted() && smart_terminal(STDOUT_FILENO);
}

}  // namespace ernstfall
