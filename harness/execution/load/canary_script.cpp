// canary_script: the argv that carries canary.pl, and the parsing of its answers.
#include "harness/execution/load/canary_script.h"

#include <fmt/core.h>

#include <algorithm>

#include "embedded/load.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

RemoteCommand run_canary(std::string_view mode, const CanaryPlace& place, const Argv& args) {
  return {
      with_more({"perl", "-", std::string(mode), place.path, place.run_id, kCanaryMounts}, args),
      std::string(embedded::canary_pl)};
}

}  // namespace

std::string canary_folder(const std::string& run_id) {
  return ".ernstfall-canary-" + run_id;
}

RemoteCommand canary_check(const CanaryPlace& place) {
  return run_canary("check", place, {});
}

RemoteCommand canary_write(const CanaryPlace& place, const CanaryFile& file, Nanos period,
                           Nanos lifetime) {
  return run_canary(
      "write", place,
      {std::to_string(file.number), std::to_string(file.first), std::to_string(file.blocks),
       std::to_string(std::max<std::int64_t>(1, period.count() / 1000)),
       std::to_string(std::chrono::ceil<std::chrono::seconds>(lifetime).count())});
}

RemoteCommand canary_read(const CanaryPlace& place, const std::vector<CanaryFile>& files) {
  Argv args;
  for (const CanaryFile& file : files)
    args.push_back(fmt::format("{}:{}:{}", file.number, file.first, file.blocks));
  return run_canary("read", place, args);
}

RemoteCommand canary_remove(const CanaryPlace& place) {
  return run_canary("remove", place, {});
}

std::string canary_trouble(const ExecResult& result) {
  for (const std::string& line : split(result.out, '\n'))
    if (line.starts_with("refused ") && line != "refused ") return line.substr(8);
  return result.summary();
}

std::optional<CanaryMount> parse_canary_mount(std::string_view output) {
  for (const std::string& line : split(output, '\n')) {
    const std::vector<std::string> words = split(line, ' ');
    CanaryMount mount;
    if (words.size() != 4 || words[0] != "mounted" || !parse_number(words[3], mount.free_bytes))
      continue;
    mount.device = words[1];
    mount.fs_type = words[2];
    return mount;
  }
  return std::nullopt;
}

std::optional<CanaryAck> parse_canary_ack(std::string_view line) {
  const std::vector<std::string> words = split(line, ' ');
  CanaryAck ack;
  if (words.size() != 4 || words[0] != "ack" || !parse_number(words[1], ack.seq) ||
      !parse_number(words[2], ack.issued_us) || !parse_number(words[3], ack.took_us))
    return std::nullopt;
  return ack;
}

std::map<int, CanaryFound> parse_canary_found(std::string_view output) {
  std::map<int, CanaryFound> all;
  for (const std::string& line : split(output, '\n')) {
    const std::vector<std::string> words = split(line, ' ');
    int number = 0;
    if (words.size() < 2 || !parse_number(words[1], number)) continue;
    if (words[0] == "file" && words.size() == 3) {
      all[number].how = words[2];
    } else if (words[0] == "run" && words.size() == 5) {
      CanaryRun run{words[2], 0, 0};
      if (parse_number(words[3], run.from) && parse_number(words[4], run.to))
        all[number].runs.push_back(std::move(run));
    } else if (words[0] == "saw") {
      all[number].saw = join(std::span(words).subspan(2), " ");
    } else if (words[0] == "end") {
      all[number].complete = true;
    } else if (words[0] == "problem") {
      all[number].problem = join(std::span(words).subspan(2), " ");
    }
  }
  for (auto& [number, found] : all) found.complete = found.complete && found.problem.empty();
  return all;
}

}  // namespace ernstfall
