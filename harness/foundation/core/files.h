// files: reading with a bound, writing so that a crash leaves the old or the new file, never half.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

#include "harness/foundation/core/result.h"

namespace ernstfall {

constexpr std::uint64_t kDefaultMaxFileBytes = 64ULL << 20;

Result<std::string> read_file(const std::filesystem::path& path,
                              std::uint64_t max_bytes = kDefaultMaxFileBytes);
// Its time and size, which change when it is written. Empty: there is no such file.
std::string file_stamp(const std::filesystem::path& path);
// Temporary file in the same folder, fsync, rename, fsync of the folder.
Status write_file_atomic(const std::filesystem::path& path, std::string_view content,
                         unsigned mode = 0644);
Status make_directories(const std::filesystem::path& path);
bool file_exists(const std::filesystem::path& path);  // false also where that cannot be seen
// Creates root/STEM, or root/STEM-2 and so on if it exists. The path is absolute.
Result<std::filesystem::path> make_unique_folder(const std::filesystem::path& root,
                                                 const std::string& stem);
// Points the `latest` link in the parent folder at this folder.
Status point_latest(const std::filesystem::path& folder);
// The file that this process was started from, for others to start; empty when the system does not say.
// After an upgrade a newer program lies there.
std::filesystem::path own_program();
// This process's executable, for starting children. Works even if the file was replaced or deleted.
std::filesystem::path own_image();
Status fsync_directory(const std::filesystem::path& path);

// "io error with errno's text", with the path as place.
Error errno_error(const std::filesystem::path& path, std::string_view action);
std::string errno_text(int number);

// Owns a file descriptor.
class Fd {
 public:
  Fd() = default;
  explicit Fd(int fd) : fd_(fd) {}
  Fd(Fd&& other) noexcept : fd_(other.release()) {}
  Fd& operator=(Fd&& other) noexcept;
  Fd(const Fd&) = delete;
  Fd& operator=(const Fd&) = delete;
  ~Fd() { reset(); }

  int get() const { return fd_; }
  bool valid() const { return fd_ >= 0; }
  int release();
  void reset();

 private:
  int fd_ = -1;
};

// Writes all of `bytes` and flushes them to the disk. `path` names the file in errors.
Status write_durably(const Fd& fd, const std::filesystem::path& path, std::string_view bytes);

}  // namespace ernstfall
