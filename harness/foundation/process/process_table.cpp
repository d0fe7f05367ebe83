// process_table: tells a process from a later one that was given the same pid.
#include <filesystem>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/process/process.h"

namespace ernstfall {
namespace {

constexpr std::size_t kStateField = 3;
constexpr std::size_t kGroupField = 5;
constexpr std::size_t kThreadsField = 20;
constexpr std::size_t kStartField = 22;

struct StatLine {
  char state = '?';
  std::uint64_t group = 0;
  std::uint64_t threads = 0;
  std::uint64_t start_ticks = 0;
};

Result<StatLine> read_stat(int pid) {
  const std::string path = fmt::format("/proc/{}/stat", pid);
  ERNSTFALL_TRY(const std::string text, read_file(path, 1U << 16U));
  // Field 2 is the program's name in parentheses and may itself hold spaces and parentheses.
  const std::size_t name_end = text.rfind(')');
  const Argv fields = words_of(name_end == std::string::npos ? "" : text.substr(name_end + 1));
  StatLine line;
  if (fields.size() <= kStartField - kStateField ||
      !parse_number(fields[kGroupField - kStateField], line.group) ||
      !parse_number(fields[kThreadsField - kStateField], line.threads) ||
      !parse_number(fields[kStartField - kStateField], line.start_ticks))
    return fail_at(Errc::protocol, path, "not in the known form");
  line.state = fields[0][0];
  return line;
}

// A zombie has ended; only its parent has not looked yet. But a first thread that ended looks like
// one while other threads still hold the process's files, locks and network devices.
bool has_ended(const StatLine& line) {
  return line.state == 'X' || (line.state == 'Z' && line.threads <= 1);
}

}  // namespace

Result<std::uint64_t> process_start_ticks(int pid) {
  ERNSTFALL_TRY(const StatLine line, read_stat(pid));
  return line.start_ticks;
}

bool process_alive(int pid, std::uint64_t start_ticks) {
  const Result<StatLine> line = read_stat(pid);
  return line && line->start_ticks == start_ticks && !has_ended(*line);
}

bool process_group_alive(int group) {
  std::error_code ec;
  for (const auto& entry : std::filesystem::directory_iterator("/proc", ec)) {
    int pid = 0;
    if (!parse_number(entry.path().filename().string(), pid)) continue;
    const Result<StatLine> line = read_stat(pid);
    if (line && line->group == static_cast<std::uint64_t>(group) && !has_ended(*line)) return true;
  }
  return false;
}

}  // namespace ernstfall
