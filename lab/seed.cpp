// seed: writes cpio's format newc: headers of ASCII hex, with names and contents padded to 4 bytes.
#include "lab/seed.h"

#include <sys/stat.h>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/installed.h"

namespace ernstfall {

void Seed::add(const std::string& path, const std::string& content, unsigned mode) {
  add_file("seed/" + path, content, mode);
  list_ += sha256_hex(fmt::format("{:o} {}", mode, content)).substr(0, 16) + " " + path + "\n";
}

void Seed::add_identity(const std::string& path, const std::string& content, unsigned mode) {
  add_file("identity/" + path, content, mode);
}

std::string Seed::read(const std::filesystem::path& file) {
  const Result<std::string> content = read_file(file);
  if (!content && status_) status_ = tl::unexpected(content.error());
  return content.value_or("");
}

Result<std::string> Seed::finish() {
  for (const char* program : {"init", "lay-seed"})
    add_file(program, read(data_folder() / "lab/kernels" / program), 0755);
  add_file("seeded", list_, 0644);
  add_entry("TRAILER!!!", {}, 0);
  ERNSTFALL_CHECK(status_);
  return archive_;
}

void Seed::add_file(const std::string& path, std::string_view content, unsigned mode) {
  for (std::size_t slash = 0; (slash = path.find('/', slash + 1)) != std::string::npos;) {
    const std::string folder = path.substr(0, slash);
    // Folders that are private to root on a real system stay private.
    const bool is_private = folder == "seed/root" || folder == "seed/root/.ssh";
    if (folders_.insert(folder).second)
      add_entry(folder, {}, S_IFDIR | (is_private ? 0700U : 0755U));
  }
  add_entry(path, content, S_IFREG | mode);
}

void Seed::add_entry(const std::string& path, std::string_view content, unsigned mode_and_type) {
  archive_ += fmt::format(
      "070701{:08x}{:08x}{:08x}{:08x}{:08x}{:08x}{:08x}{:08x}{:08x}{:08x}{:08x}{:08x}{:08x}",
      inode_++, mode_and_type, 0, 0, 1, 0, content.size(), 0, 0, 0, 0, path.size() + 1, 0);
  for (const std::string& part : {path + '\0', std::string(content)}) {
    archive_ += part;
    archive_.resize((archive_.size() + 3) / 4 * 4, '\0');
  }
}

}  // namespace ernstfall
