// output_guard: a closed terminal or pipe must not end the program while a fault is in effect.
#pragma once

namespace ernstfall {

// Replaces stdout and stderr. Call it first, before anything keeps a pointer to either.
void guard_output();
// From now on, printing never fails. `on_closed_pipe` runs on the thread that finds its reader
// gone. The caller must have blocked SIGPIPE.
void drop_lost_output(void (*on_closed_pipe)());

}  // namespace ernstfall
