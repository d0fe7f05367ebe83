// fake_root: runs parts of the programs that read a node on a tree of files of the test's own: /etc, /sys, /boot ...
#pragma once

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <regex>
#include <string>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/sourced_script.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::testing_support {

class FakeRoot {
 public:
  FakeRoot() {
    for (const char* path : {"/dev/null", "/etc/hostname", "/proc/mounts"}) write(path, "");
  }

  // Paths in the text are the node's.
  void write(const std::string& path, const std::string& text) {
    std::filesystem::create_directories(place(path).parent_path());
    std::ofstream(place(path)) << inside(text);
  }
  void link(const std::string& path, const std::string& to) {
    std::filesystem::create_directories(place(path).parent_path());
    std::filesystem::create_symlink(to, place(path));
  }
  void remove(const std::string& path) { std::filesystem::remove_all(place(path)); }
  // A program that is found before the machine's.
  void tool(const std::string& name, const std::string& text) {
    write("/tools/" + name, "#!/bin/sh\n" + text + "\n");
    std::filesystem::permissions(place("/tools/" + name), std::filesystem::perms::owner_all);
  }

  // What COMMAND prints after FILE was read; with "failed: " and the last words when it fails.
  std::string said(const std::string& file, const std::string& command) const {
    ProcessSpec spec;
    spec.argv = {"sh", "-s"};
    spec.stdin_text = "sudo=\nPATH=" + place("/tools").string() + ":$PATH\n" +
                      inside(with_sourced(file)) + "\n" + inside(command) + "\n";
    const auto ran = run_process(spec, Deadline::after(std::chrono::minutes(1)), {});
    EXPECT_TRUE(ran) << (ran ? "" : to_string(ran.error()));
    if (!ran) return {};
    return outside(ran->ok() ? ran->out : "failed: " + ran->err);
  }

 private:
  std::filesystem::path place(const std::string& path) const {
    return folder_.path().string() + path;
  }
  std::string inside(const std::string& text) const {
    static const std::regex kPath(
        "(^|[^A-Za-z0-9_./})*])/(boot|dev|efi|etc|lib|opt|proc|srv|sys|usr|var)/");
    return std::regex_replace(text, kPath, "$1" + folder_.path().string() + "/$2/");
  }
  std::string outside(std::string text) const {
    const std::string root = folder_.path().string();
    for (std::size_t at = 0; (at = text.find(root, at)) != std::string::npos;)
      text.erase(at, root.size());
    return text;
  }

  TempFolder folder_;
};

}  // namespace ernstfall::testing_support
