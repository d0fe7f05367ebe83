// terminal: what may be drawn on standard output or standard error.
#pragma once

namespace ernstfall {

bool smart_terminal(int fd);  // supports cursor movement and colour
bool colour_wanted();         // NO_COLOR is not set (no-color.org)
bool colour_on_stdout();      // both

}  // namespace ernstfall
