// lab_like_command: `ernstfall lab`, with the subcommands that copy a cluster.
#include "harness/cli/base/lab_command.h"
#include "harness/workflows/twin_lab.h"

namespace ernstfall::cli {

void add_lab_with_copies(CLI::App& app, Context& context) {
  static constexpr ClusterCopies kCopies{write_twin, print_twin};
  add_lab(app, context, &kCopies);
}

}  // namespace ernstfall::cli
