// history_command: `ernstfall history RUN`: the raw history of a run as JSON lines, in order of
// time.

#include <algorithm>
#include <cstdio>

#include "harness/commands/cli/options.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/history.h"
#include "harness/input/config/yaml_decoder.h"

namespace ernstfall::cli {
namespace {

namespace fs = std::filesystem;

struct HistoryOptions {
  std::string run = "runs/latest";
  std::string kind;
  std::string source;
};

// One line of output: an index into the vector that `kind` names.
struct Line {
  TimeNs at;
  enum class Kind { sample, event, ledger } kind;
  std::size_t index;
};

Result<fs::path> history_folder(const std::string& run) {
  std::error_code ec;
  const fs::path folder = fs::canonical(run, ec);
  if (ec || !fs::is_directory(folder, ec)) return fail_at(Errc::usage, run, "no such run folder");
  if (!fs::is_directory(folder / "history", ec))
    return fail_at(Errc::usage, run, "not a run folder: there is no history in it");
  return folder / "history";
}

Status check_source(const History& history, const std::string& source) {
  if (source.empty() || history.find_source(source) != nullptr) return {};
  std::vector<std::string> names = pluck(history.sources, &Source::name);
  return fail(Errc::usage, "there is no source \"{}\"{}", source, yaml::suggestion(source, names));
}

std::string source_name(const History& history, SourceId id) {
  return id < history.sources.size() ? history.sources[id].name : fmt::format("#{}", id);
}

std::vector<Line> select(const History& history, const HistoryOptions& options) {
  std::vector<Line> lines;
  const auto take = [&](const auto& records, Line::Kind kind, const char* name, auto time_of) {
    if (!options.kind.empty() && options.kind != name) return;
    for (std::size_t i = 0; i < records.size(); ++i)
      if (options.source.empty() || source_name(history, records[i].source) == options.source)
        lines.push_back({time_of(records[i]), kind, i});
  };
  take(history.samples, Line::Kind::sample, "samples", [](const Sample& s) { return s.ended; });
  take(history.events, Line::Kind::event, "events", [](const Event& e) { return e.at; });
  take(history.ledger, Line::Kind::ledger, "ledger", [](const LedgerRecord& r) { return r.at; });
  // Records of one kind and time stay in the order in which they were appended.
  std::ranges::stable_sort(lines, {}, &Line::at);
  return lines;
}

OrderedJson header_json(const History& history) {
  return {{"record", "header"},
          {"run_id", history.header.run_id},
          {"wall_base_unix_ns", history.header.wall_base_unix_ns},
          {"format_version", history.header.format_version}};
}

OrderedJson source_json(const Source& source) {
  return {
      {"record", "source"},  {"name", source.name},           {"kind", source.kind},
      {"node", source.node}, {"period_ns", source.period_ns}, {"timeout_ns", source.timeout_ns}};
}

OrderedJson line_json(const History& history, const Line& line) {
  switch (line.kind) {
    case Line::Kind::sample: {
      const Sample& s = history.samples[line.index];
      return {{"record", "sample"},
              {"source", source_name(history, s.source)},
              {"scheduled_ns", s.scheduled},
              {"started_ns", s.started},
              {"ended_ns", s.ended},
              {"outcome", name_of(s.outcome)},
              {"code", s.code},
              {"detail", s.detail}};
    }
    case Line::Kind::event: {
      const Event& e = history.events[line.index];
      return {{"record", "event"},
              {"source", source_name(history, e.source)},
              {"at_ns", e.at},
              {"kind", e.kind},
              {"text", e.text}};
    }
    case Line::Kind::ledger: {
      const LedgerRecord& r = history.ledger[line.index];
      return {{"record", "ledger"},      {"source", source_name(history, r.source)},
              {"at_ns", r.at},           {"seq", r.seq},
              {"step", name_of(r.step)}, {"code", r.code},
              {"detail", r.detail}};
    }
  }
  return {};
}

// A disk that is full must not look like a short history.
Status write_line(const OrderedJson& json) {
  const std::string text = dump_json(json) + "\n";
  if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size())
    return tl::unexpected(errno_error("standard output", "cannot write"));
  return {};
}

Result<ExitCode> print_history(const HistoryOptions& options) {
  ERNSTFALL_TRY(const fs::path folder, history_folder(options.run));
  const auto history = read_history(folder);
  if (!history) {
    if (history.error().code != Errc::corrupt) return tl::unexpected(history.error());
    fmt::print(stderr, "ernstfall: {}\n", to_string(history.error()));
    return ExitCode::inconclusive;
  }
  ERNSTFALL_CHECK(check_source(*history, options.source));
  if (options.kind.empty()) {
    ERNSTFALL_CHECK(write_line(header_json(*history)));
    for (const Source& source : history->sources)
      if (options.source.empty() || source.name == options.source)
        ERNSTFALL_CHECK(write_line(source_json(source)));
  }
  for (const Line& line : select(*history, options))
    ERNSTFALL_CHECK(write_line(line_json(*history, line)));
  if (std::fflush(stdout) != 0)
    return tl::unexpected(errno_error("standard output", "cannot write"));
  if (!history->truncated) return ExitCode::pass;
  fmt::print(stderr, "ernstfall: {}: {}; what comes after it is missing\n", folder.string(),
             history->damage);
  return ExitCode::inconclusive;
}

}  // namespace

void add_history(const Commands& commands) {
  const auto [command, options] = commands.add<HistoryOptions>(
      print_history, {"history", "print a run's raw history as JSON lines",
                      "runs/latest --kind events", "0 complete, 2 truncated or damaged"});
  command->add_option("run", options->run, "run folder")->capture_default_str();
  command->add_option("--kind", options->kind, "only records of this kind")
      ->check(CLI::IsMember({"samples", "events", "ledger"}));
  command->add_option("--source", options->source, "only this source, such as webdav.write");
}

}  // namespace ernstfall::cli
