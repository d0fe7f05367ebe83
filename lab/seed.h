// seed: the files that a node gets at boot, as an archive for its initial RAM disk.
// lab/kernels/lay-seed copies them over the node's root.
#pragma once

#include <filesystem>
#include <set>
#include <string>

#include "harness/foundation/core/result.h"

namespace ernstfall {

// Paths are below the node's root, without a leading slash.
class Seed {
 public:
  // Copied only if it changed since the last boot, so edits on the node survive.
  void add(const std::string& path, const std::string& content, unsigned mode = 0644);
  // Copied at every boot: the lab needs it to reach the node.
  void add_identity(const std::string& path, const std::string& content, unsigned mode = 0644);
  // A file of this machine. If it cannot be read, finish() fails.
  std::string read(const std::filesystem::path& file);
  Result<std::string> finish();

 private:
  void add_file(const std::string& path, std::string_view content, unsigned mode);
  void add_entry(const std::string& path, std::string_view content, unsigned mode_and_type);

  std::string archive_;
  std::string list_;  // "HASH FILE" for each file from add()
  std::set<std::string> folders_;
  unsigned inode_ = 1;
  Status status_;
};

}  // namespace ernstfall
