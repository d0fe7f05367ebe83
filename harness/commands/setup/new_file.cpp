// new_file: never overwrites.
#include "harness/commands/setup/new_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

#include "harness/foundation/core/files.h"

namespace ernstfall {

Error is_there(const std::string& path) {
  return {Errc::refused,
          "already exists and is never overwritten; choose another file with --output", path};
}

Status write_new_file(const std::string& path, const std::string& text) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
  if (file < 0)
    return tl::unexpected(errno == EEXIST ? is_there(path)
                                          : errno_error(path, "cannot be written"));
  ::close(file);
  return write_file_atomic(path, text);
}

}  // namespace ernstfall
