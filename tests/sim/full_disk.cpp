// full_disk: stands in for write(2) and the calls that reserve space.
#include "tests/sim/full_disk.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <string>

namespace ernstfall::sim {
namespace {

constexpr off_t kStatBlockBytes = 512;

std::string& full_folder() {
  static auto* const kFolder = new std::string;  // it outlives the last write
  return *kFolder;
}

bool lacks_room(int fd, off_t more_bytes) {
  struct stat file {};
  if (full_folder().empty() || ::fstat(fd, &file) != 0) return false;
  std::error_code gone;
  const auto path = std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(fd), gone);
  return path.string().starts_with(full_folder()) &&
         file.st_size + more_bytes > file.st_blocks * kStatBlockBytes;
}

int no_space() {
  errno = ENOSPC;
  return -1;
}

}  // namespace

void set_disk_full(const std::filesystem::path& folder) {
  full_folder() = folder.string();
}

}  // namespace ernstfall::sim

extern "C" ssize_t write(int fd, const void* buf, std::size_t n) {
  if (ernstfall::sim::lacks_room(fd, static_cast<off_t>(n))) return ernstfall::sim::no_space();
  return ::syscall(SYS_write, fd, buf, n);
}

extern "C" int fallocate(int fd, int mode, off_t offset, off_t len) {
  if (ernstfall::sim::lacks_room(fd, len)) return ernstfall::sim::no_space();
  return static_cast<int>(::syscall(SYS_fallocate, fd, mode, offset, len));
}

extern "C" int posix_fallocate(int fd, off_t offset, off_t len) {
  return ::fallocate(fd, 0, offset, len) == 0 ? 0 : errno;
}
