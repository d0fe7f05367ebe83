// process_stream: the stream of a command that a local process carries: the ssh client, or a shell
// on this machine.
#pragma once

#include <functional>
#include <memory>

#include "harness/foundation/process/process.h"
#include "harness/foundation/remote/remote_script.h"

namespace ernstfall {

struct Carrier {
  ProcessSpec process = {};  // runs stream_line() or stream_argv() with `mark`; without stdin_text
  std::string mark = {};
  std::string where = {};  // for errors
  // How the command ended when only the process' own end tells. An error: the connection was lost.
  std::function<Result<ExecResult>(const ProcessResult&)> how_ended = {};
};
ExecResult to_exec_result(ProcessResult local);
// Runs a process that carries exec_line(), until it ends or both outputs are complete.
Result<ProcessResult> run_until_marks(const ProcessSpec& process, MarkedOutput& out,
                                      MarkedOutput& err, Deadline deadline,
                                      const std::stop_token& stop);

// Returns when the command has started.
Result<std::unique_ptr<LineStream>> open_process_stream(Carrier carrier,
                                                        const RemoteCommand& command,
                                                        Deadline deadline,
                                                        const std::stop_token& stop);

}  // namespace ernstfall
