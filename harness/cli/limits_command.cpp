// limits_command: `ernstfall limits`: where the cluster breaks, and how far away that is. Only reads.

#include "harness/cli/options.h"
#include "harness/workflows/limits_page.h"

namespace ernstfall::cli {

void add_limits(CLI::App& app, Context& context) {
  const auto [command, options] =
      add_command<RunRequest>(app, context, "limits", show_limits,
                              "show each resource's headroom, and judge your alerts (read-only)");
  add_cluster_options(*command, options->cluster);
  command
      ->add_option("--runs", options->runs, "folder with past searches; the page is written there")
      ->capture_default_str();
  add_scenarios_option(*command, options->scenarios);
  command->add_flag("--all", options->output.all, "list every resource, not only the tightest");
  add_output_options(*command, options->output);
}

}  // namespace ernstfall::cli
