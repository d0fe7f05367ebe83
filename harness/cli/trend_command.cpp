// trend_command: `ernstfall trend`: how a cluster stands after all its nights.

#include "harness/cli/options.h"
#include "harness/core/clock.h"
#include "harness/core/files.h"
#include "harness/core/text.h"
#include "harness/workflows/remembered.h"

namespace ernstfall::cli {

namespace {

struct TrendArguments {
  std::string runs = "runs";
  std::string name;
  Output output;

  bool writes_page() const { return !output.json && output.format.empty(); }
};

// The clusters that are asked for.
Result<std::vector<std::string>> choose(const TrendArguments& arguments, Memory& memory) {
  ERNSTFALL_TRY(std::vector<std::string> names, memory.clusters());
  if (names.empty()) return fail_at(Errc::usage, arguments.runs, "holds no finished run or night");
  const std::string known = join(names, ", ");
  if (!arguments.name.empty()) {
    if (std::find(names.begin(), names.end(), arguments.name) == names.end())
      return fail_at(Errc::usage, arguments.runs, "no results for cluster {}; found {}",
                     arguments.name, known);
    names = {arguments.name};
  }
  if (names.size() > 1 && !arguments.writes_page())
    return fail_at(Errc::usage, arguments.runs, "expected --name with one of {}", known);
  return names;
}

Status show_trends(const TrendArguments& arguments) {
  std::error_code ec;
  if (!fs::is_directory(arguments.runs, ec))
    return fail_at(Errc::usage, arguments.runs, "no such folder");
  ERNSTFALL_TRY(Memory memory, open_memory(arguments.runs));
  ERNSTFALL_TRY(const std::vector<std::string> names, choose(arguments, memory));
  for (const std::string& name : names) {
    ERNSTFALL_TRY(const TrendReport trend, trend_in(memory, arguments.runs, name));
    arguments.output.print(trend);
    if (!arguments.writes_page()) continue;
    ERNSTFALL_TRY(const fs::path page,
                  write_trend_page(arguments.runs, trend, arguments.output.language));
    fmt::print(stderr, "{}\n", page.string());
  }
  return {};
}

}  // namespace

void add_trend(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<TrendArguments>(app, context, "trend", show_trends,
                                  "show a cluster's results over time, and lasting changes");
  command->add_option("runs", options->runs, "folder of runs")->capture_default_str();
  command->add_option("--name", options->name, "only this cluster");
  add_output_options(*command, options->output);
}

}  // namespace ernstfall::cli
