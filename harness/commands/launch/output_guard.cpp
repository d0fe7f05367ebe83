// output_guard: streams that can drop what cannot be written, because fmt would throw.
#include "harness/commands/launch/output_guard.h"

#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdio>

namespace ernstfall {
namespace {

std::atomic<void (*)()> closed_pipe_handler{nullptr};

template <int kDescriptor>
ssize_t write_or_drop(void* /*cookie*/, const char* data, std::size_t size) {
  std::size_t done = 0;
  while (done < size) {
    const ssize_t written = ::write(kDescriptor, data + done, size - done);
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) break;
    done += static_cast<std::size_t>(written);
  }
  const auto handler = closed_pipe_handler.load();
  if (done == size || handler == nullptr) return static_cast<ssize_t>(done);
  if (errno == EPIPE) handler();
  return static_cast<ssize_t>(size);
}

void replace_stream(FILE*& file, cookie_write_function_t* write, int buffering) {
  FILE* const guarded = ::fopencookie(nullptr, "w", {nullptr, write, nullptr, nullptr});
  if (guarded == nullptr) return;
  (void)std::setvbuf(guarded, nullptr, buffering, 0);
  file = guarded;
}

bool share_a_file() {
  struct stat out {};
  struct stat err {};
  return ::fstat(STDOUT_FILENO, &out) == 0 && ::fstat(STDERR_FILENO, &err) == 0 &&
         out.st_dev == err.st_dev && out.st_ino == err.st_ino;
}

}  // namespace

void guard_output() {
  // In a file that takes both, a message would otherwise land in the middle of a buffered word.
  const bool by_line = share_a_file() || ::isatty(STDOUT_FILENO) == 1;
  replace_stream(stdout, write_or_drop<STDOUT_FILENO>, by_line ? _IOLBF : _IOFBF);
  replace_stream(stderr, write_or_drop<STDERR_FILENO>, _IONBF);
}

void drop_lost_output(void (*on_closed_pipe)()) {
  closed_pipe_handler = on_closed_pipe;
}

}  // namespace ernstfall
