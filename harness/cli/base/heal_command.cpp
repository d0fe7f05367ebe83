// heal_command: `ernstfall heal [RUN]`: finishes the undo of a run after any crash.
#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <memory>
#include <nlohmann/json.hpp>

#include "harness/cli/base/command.h"
#include "harness/core/installed.h"
#include "harness/launch/cluster_option.h"
#include "harness/launch/signals.h"
#include "harness/run/recovery/heal.h"
#include "harness/run/run_folder.h"

namespace ernstfall::cli {
namespace {

struct HealArguments {
  std::string run = "runs/latest";
  std::string runs = "runs";
  ClusterOption cluster;
  std::optional<std::string> accept;
  bool json = false;
};

Result<HealReport> heal(const HealArguments& options) {
  HealOptions heal_options;
  heal_options.say = [](std::string_view text) { fmt::print(stderr, "{}\n", text); };
  heal_options.accept = trim(options.accept.value_or(""));
  if (options.accept && heal_options.accept.empty())
    return fail(Errc::usage, "--accept needs a reason, which is recorded");
  if (!options.cluster.file.empty() || !options.cluster.lab.empty()) {
    if (options.accept)
      return fail(Errc::usage,
                  "--accept needs a run folder, not a cluster: ernstfall heal RUN --accept REASON");
    ERNSTFALL_TRY(const Cluster cluster, open_cluster(options.cluster));
    heal_options.runs_root = options.runs;
    return heal_cluster(cluster, heal_options, stop_on_signals());
  }
  std::error_code ec;
  const auto folder = std::filesystem::canonical(options.run, ec);
  if (ec) return fail_at(Errc::usage, options.run, "no such run folder");
  ERNSTFALL_TRY(const Cluster cluster, load_cluster(folder / "cluster.yaml"));
  ERNSTFALL_CHECK(enter_namespace_of(cluster));
  return heal_run(run_to_heal(folder, cluster), heal_options, stop_on_signals());
}

void print(const HealReport& report, const HealArguments& options) {
  if (options.json) {
    const nlohmann::json document{{"schema_version", 1},           {"clean", report.clean()},
                                  {"was_clean", report.was_clean}, {"done", report.done},
                                  {"notes", report.notes},         {"problems", report.problems}};
    fmt::print("{}\n", document.dump(2));
    return;
  }
  if (report.was_clean) fmt::print("nothing to heal\n");
  for (const std::string& done : report.done) fmt::print("done     {}\n", done);
  for (const std::string& note : report.notes) fmt::print("note     not by this run: {}\n", note);
  for (const std::string& problem : report.problems)
    fmt::print("PROBLEM  {}\n", as_usable_here(problem));
  if (report.may_be_accepted)
    fmt::print("to keep it as it is: {} --accept REASON\n",
               as_usable_here("ernstfall heal " + shell_quote_word(options.run)));
  if (!report.was_clean) fmt::print("{}\n", report.clean() ? "clean" : "still dirty");
}

}  // namespace

void add_heal(CLI::App& app, Context& context) {
  auto options = std::make_shared<HealArguments>();
  CLI::App* command = app.add_subcommand(
      "heal", "undo what a run left behind, from its journal; or, with --cluster, without one");
  command->add_option("run", options->run, "run folder")->capture_default_str();
  add_cluster_options(*command, options->cluster);
  command
      ->add_option("--runs", options->runs,
                   "with --cluster: folder of runs whose faults are marked undone once the cluster "
                   "is proven clean")
      ->capture_default_str();
  command
      ->add_option("--accept", options->accept,
                   "accept what still differs from before the run, and record this reason")
      ->type_name("REASON");
  command->add_flag("--json", options->json, "print one JSON document");
  command->callback([options, &context] {
    const auto report = heal(*options);
    if (!report) return report_error(context, report.error());
    print(*report, *options);
    context.exit_code = report->clean() ? ExitCode::pass : ExitCode::dirty;
  });
}

}  // namespace ernstfall::cli
