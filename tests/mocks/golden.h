// golden: a page as it was when somebody last read it. ERNSTFALL_WRITE_GOLDEN=1 writes the files of
// tests/golden anew; read the difference before you commit it. It leaves the HTML pages in
// build/pages, to be looked at.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "harness/foundation/core/files.h"

namespace ernstfall::mocks {

// `name` is relative to tests/golden.
inline void expect_golden(const std::string& name, const std::string& text) {
  // Tests begin in the source tree, and some of them go elsewhere.
  static const std::filesystem::path kFolder = std::filesystem::absolute("tests/golden");
  const std::filesystem::path path = kFolder / name;
  if (std::getenv("ERNSTFALL_WRITE_GOLDEN") != nullptr) {
    std::filesystem::create_directories(path.parent_path());
    ASSERT_TRUE(write_file_atomic(path, text));
  }
  const auto golden = read_file(path);
  ASSERT_TRUE(golden) << "ERNSTFALL_WRITE_GOLDEN=1 writes it: " << to_string(golden.error());
  EXPECT_EQ(*golden, text) << name;
}

inline void keep_page(const std::string& name, const std::string& html) {
  static const std::filesystem::path kFolder = std::filesystem::absolute("build/pages");
  if (std::getenv("ERNSTFALL_WRITE_GOLDEN") == nullptr) return;
  std::filesystem::create_directories(kFolder);
  ASSERT_TRUE(write_file_atomic(kFolder / name, html));
}

}  // namespace ernstfall::mocks
