// ssh2_job: a command on its way between the thread that asked and the owner thread of the node.
#pragma once

#include <atomic>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>

#include "harness/foundation/remote/remote_script.h"

namespace ernstfall {

struct Ssh2Job {
  Ssh2Job(RemoteCommand command_, bool stream_, Deadline deadline_, std::stop_token stop_)
      : command(std::move(command_)),
        stream(stream_),
        deadline(deadline_),
        stop(std::move(stop_)) {}

  // Fixed from the start.
  const RemoteCommand command;
  const bool stream;
  const std::string mark = random_mark();
  const std::string line =
      stream ? stream_line(command, mark) : exec_line(command.argv, mark, command.by_sudo);
  const Deadline deadline;  // of the command, or of the start of a stream
  // The owner looks at it before it sends the command: the asking thread may wake up too late.
  const std::stop_token stop;

  // Set by the calling thread when it stops waiting.
  std::atomic<bool> abandoned = false;

  // What the owner hands back; all below is guarded.
  std::mutex mutex;
  std::condition_variable_any changed;
  bool started = false;  // a stream's command runs
  bool ended = false;
  bool paused = false;  // the owner waits for the reader of the lines
  std::deque<std::string> lines;
  std::string input;  // with keep_stdin: not yet sent
  std::optional<Error> error;
  ExecResult result;  // of a stream: how it ended, without `out`

  void fail_with(const Error& why) {
    const std::lock_guard lock(mutex);
    if (ended) return;
    error = why;
    ended = true;
    changed.notify_all();
  }
};

}  // namespace ernstfall
