// local_remote: this machine as a node, for tests and single-host use; no shell in between.
#include "harness/foundation/remote/process_stream.h"
#include "harness/foundation/remote/sudo.h"
#include "harness/foundation/remote/transports.h"

namespace ernstfall {
namespace {

class LocalRemote final : public Remote {
 public:
  explicit LocalRemote(std::string node_name) : node_name_(std::move(node_name)) {}

  Result<ExecResult> exec(const RemoteCommand& command, Deadline deadline,
                          const std::stop_token& stop) override {
    const ProcessSpec spec{.argv = command.by_sudo ? through_sudo(command.argv) : command.argv,
                           .stdin_text = command.stdin_text,
                           .max_output_bytes = command.max_output_bytes};
    ERNSTFALL_TRY(ProcessResult result, run_process(spec, deadline, stop));
    return to_exec_result(std::move(result));
  }

  // Carried by the same program as on other nodes: a group that is killed with us would leave behind
  // what the command has started in another one.
  Result<std::unique_ptr<LineStream>> stream(const RemoteCommand& command, Deadline deadline,
                                             const std::stop_token& stop) override {
    if (!command.by_sudo) ERNSTFALL_CHECK(find_program(command.argv.front()));
    Carrier sh{.mark = random_mark(), .where = node_name_, .how_ended = to_exec_result};
    sh.process.argv = stream_argv(command, sh.mark);
    return open_process_stream(std::move(sh), command, deadline, stop);
  }

  std::string describe() const override { return node_name_ + " (this machine)"; }

  Result<ControlPath> control_path(Deadline /*deadline*/,
                                   const std::stop_token& /*stop*/) override {
    return fail_at(Errc::unsupported, node_name_, "this machine is reached without a network");
  }

 private:
  const std::string node_name_;
};

}  // namespace

std::unique_ptr<Remote> make_local_remote(const std::string& node_name) {
  return std::make_unique<LocalRemote>(node_name);
}

}  // namespace ernstfall
