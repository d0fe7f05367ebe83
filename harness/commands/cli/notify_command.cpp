// notify_command: `ernstfall notify --test`: whether everybody in the cluster file can be told.

#include "harness/commands/cli/options.h"
#include "harness/commands/night/test_notifiers.h"

namespace ernstfall::cli {

void add_notify(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<NotifyRequest>(
      app, context, "notify", test_notifiers, "test the cluster file's notifications");
  add_cluster_options(*command, options->cluster);
  command->add_flag("--test", options->test, "send a test message to every recipient");
  add_language_option(*command, options->language);
}

}  // namespace ernstfall::cli
