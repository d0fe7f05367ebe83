// installed: this copy of the program, in a checkout, below a prefix or from a package: where its files are, and how its
// user calls it.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/core/result.h"

namespace ernstfall {

// The folder of run-time files: $ERNSTFALL_DATA, else ../share/ernstfall relative to the program,
// else the source tree. Its `docs` is the documentation.
std::filesystem::path data_folder();
std::string_view source_folder();  // where it was built

// Our folder in the user's cache, which holds the labs and the clusters' locks.
Result<std::filesystem::path> cache_folder();

// The program `name`, where a shell finds it or where only root's shell looks; empty: nowhere.
std::filesystem::path find_program_file(std::string_view name);

// Call once before printing anything, with argv[0] and the names of all commands.
void remember_how_called(std::string_view argv0, std::vector<std::string> commands);

// Texts say "ernstfall heal runs/latest" and "docs/reference/cluster-file.md". What is printed says them as they work for
// this user, here and now: "build/ernstfall heal runs/latest", "/usr/share/doc/ernstfall/reference/cluster-file.md".
std::string as_usable_here(std::string_view text);

}  // namespace ernstfall
