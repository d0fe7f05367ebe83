// report_command: `ernstfall report RUN...` renders a run again, or many on one page; `ernstfall
// recheck RUN` recomputes its verdict from the raw history and says what differs from the stored
// result.

#include "harness/commands/cli/options.h"
#include "harness/commands/results/report_again.h"

namespace ernstfall::cli {

void add_report(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<ReportRequest>(app, context, "report", report_again,
                                 "rebuild the report of a run or suite, or an overview of several");
  command
      ->add_option("run", options->runs,
                   "a run or suite; for an overview, several runs or their folder")
      ->capture_default_str();
  command
      ->add_option("--format", options->output.format, "print this format instead of writing files")
      ->check(CLI::IsMember({"console", "json", "md", "html", "junit"}));
  command
      ->add_flag_callback(
          "--json", [request = options] { request->output.format = "json"; },
          "the same as --format json")
      ->excludes("--format");
  add_verbose_option(*command, options->output);
  add_language_option(*command, options->output.language);
  command->add_option("--output", options->folder,
                      "folder for an overview (default: the folder of runs; if several, overview)");

  const auto [again, what] =
      add_command<RecheckRequest>(app, context, "recheck", recheck_run,
                                  "recompute a run's result and compare it with the stored one");
  again->add_option("run", what->run, "run folder")->capture_default_str();
  add_json_option(*again, what->json);
}

}  // namespace ernstfall::cli
