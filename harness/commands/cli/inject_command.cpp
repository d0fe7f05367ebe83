// inject_command: `ernstfall inject FAULT --on NODE`: one fault by the whole protocol, without
// probes and load, and what could be proven of it.

#include "harness/commands/cli/options.h"
#include "harness/commands/run/inject_fault.h"

namespace ernstfall::cli {

void add_inject(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<InjectRequest>(
      app, context, "inject", inject_fault, "inject one fault and undo it, confirming both");
  command->add_option("fault", options->fault.fault, "see `ernstfall list faults`")->required();
  command->add_option("--on", options->fault.on, "node, or role:ROLE")->required();
  command->add_option("--with", options->fault.with, "fault parameter, NAME=VALUE; repeatable");
  command->add_option("--hold", options->fault.hold, "how long it lasts")->capture_default_str();
  add_run_options(*command, *options, "read the nodes and print every command, but change nothing");
  add_json_option(*command, options->output.json);
}

}  // namespace ernstfall::cli
