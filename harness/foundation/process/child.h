// child: owns one attached child; when it goes, so does the child's whole process group.
#pragma once

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"

namespace ernstfall {

// The parent's ends, all non-blocking and closed on exec.
struct Pipes {
  Fd in, out, err;
};

// It leads its own process group, inherits no other descriptor and no blocked signal, and is killed when
// this process ends. Until it is reaped, its pid and the group's number cannot be given to a stranger.
class Child {
 public:
  static Result<std::unique_ptr<Child>> start(const ProcessSpec& spec);  // in spawn.cpp
  Child(int pid, Pipes pipes);
  ~Child();  // kills the group unless reap() was called

  int pid() const { return pid_; }
  int exit_fd() const { return exit_fd_.get(); }  // readable once the child has ended
  Pipes& pipes() { return pipes_; }

  void kill_group() const;
  std::optional<ProcessResult> peek_exit() const;  // leaves the zombie; none while it runs
  // Only after exit_fd() is readable. The group is left alone: grandchildren may go on.
  ProcessResult reap();

 private:
  int pid_;  // -1: reaped
  const Fd exit_fd_;
  Pipes pipes_;
};

}  // namespace ernstfall
