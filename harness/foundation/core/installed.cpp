// installed: finds words in a text; a regular expression would take longer than the command that prints it.
#include "harness/foundation/core/installed.h"

#include <unistd.h>

#include <cctype>
#include <cstdlib>
#include <cstring>

#include "harness/foundation/core/environment.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view kProgram = "ernstfall";
constexpr std::string_view kDocs = "docs/";

struct Called {
  std::string as = std::string(kProgram);
  std::vector<std::string> commands;
};
Called& called() {
  static Called how;
  return how;
}

// In a path or a name: "x/docs/a.md" and "my-ernstfall" are not ours.
bool goes_on(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
         (c != '\0' && std::strchr("/._-=", c) != nullptr);
}

std::string_view word_at(std::string_view text, std::size_t begin) {
  std::size_t end = begin;
  while (end < text.size() && goes_on(text[end])) ++end;
  return text.substr(begin, end - begin);
}

// What follows "ernstfall": " heal runs/latest", and not " said so".
bool is_command(std::string_view rest) {
  if (!rest.starts_with(' ')) return false;
  std::string_view next = word_at(rest, 1);
  while (next.ends_with('.')) next.remove_suffix(1);
  const std::vector<std::string>& known = called().commands;
  return contains(known, next);
}

// "docs/reference/cli.md": from the current folder where that is a checkout, else the whole path.
std::string page_path(std::string_view page) {
  std::error_code ec;
  if (fs::exists(page, ec)) return std::string(page);
  const fs::path there = fs::canonical(data_folder() / page, ec);
  return ec ? std::string(page) : there.string();
}

}  // namespace

fs::path data_folder() {
  if (std::string data = environment_value("ERNSTFALL_DATA"); !data.empty()) return data;
  std::error_code ec;
  const fs::path installed = own_program().parent_path().parent_path() / "share/ernstfall";
  return fs::is_directory(installed, ec) ? installed : fs::path(source_folder());
}

Result<fs::path> cache_folder() {
  if (const fs::path cache = environment_value("XDG_CACHE_HOME"); cache.is_absolute())
    return cache / "ernstfall";
  if (const fs::path home = environment_value("HOME"); home.is_absolute())
    return home / ".cache" / "ernstfall";
  return fail(Errc::usage, "neither XDG_CACHE_HOME nor HOME is set to an absolute path");
}

fs::path find_program_file(std::string_view name) {
  const char* path = std::getenv("PATH");
  std::string folders = path != nullptr ? path : "/usr/local/bin:/usr/bin:/bin";
  folders += ":/usr/local/sbin:/usr/sbin:/sbin";
  for (const std::string& folder : split(folders, ':')) {
    const fs::path candidate = fs::path(folder.empty() ? "." : folder) / name;
    std::error_code ec;
    if (fs::is_regular_file(candidate, ec) && ::access(candidate.c_str(), X_OK) == 0)
      return candidate;
  }
  return {};
}

void remember_how_called(std::string_view argv0, std::vector<std::string> commands) {
  std::error_code ec;
  const std::string name = fs::path(argv0).filename().string();
  Called& how = called();
  how.commands = std::move(commands);
  // The name alone, where that is this program; else what was typed.
  if (!name.empty() && fs::equivalent(find_program_file(name), own_program(), ec))
    how.as = shell_quote_word(name);
  else if (argv0.find('/') != std::string_view::npos)
    how.as = shell_quote_word(argv0);
  else
    how.as = shell_quote_word(own_program().string());
}

std::string as_usable_here(std::string_view text) {
  std::string made;
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view word = word_at(text, at);
    if (word.empty()) {
      made += text[at++];
      continue;
    }
    at += word.size();
    if (word == kProgram && is_command(text.substr(at)))
      made += called().as;
    else if (word.starts_with(kDocs)) {
      // Punctuation after the name belongs to the sentence: "docs/a.md."
      const std::size_t end = word.find(".md");
      const std::size_t length = end == std::string_view::npos ? word.size() : end + 3;
      made += page_path(word.substr(0, length));
      made += word.substr(length);
    } else
      made += word;
  }
  return made;
}

}  // namespace ernstfall
