// remote_script: the shell lines that carry a command to a node, and what comes back with them.
//
// SSH alone cannot be trusted with what a command says. Before it a login shell prints what it
// likes; after it a grandchild may hold the output open, libssh2 says status 0 when no status came
// at all, and the ssh client's 255 may be the command's own. So the answer stands between two marks
// that our own sh prints on both outputs; a mark is random, and what is around them is no answer:
//
//   Welcome to atlas!MARK\n...output...MARK 7\n
#pragma once

#include <optional>
#include <string>

#include "harness/foundation/remote/remote.h"

namespace ernstfall {

std::string random_mark();
// A line for a login shell, which may be bash, dash, fish, tcsh ...: runs `command` and then marks its end.
std::string exec_line(const Argv& argv, const std::string& mark, bool by_sudo = false);
// The same for a long-running command. Its input must stay open: once that closes for any reason,
// the node kills the command and its children.
std::string stream_line(const RemoteCommand& command, const std::string& mark);
// Without a login shell in between.
Argv stream_argv(const RemoteCommand& command, const std::string& mark);

// One output of a marked command: bounded, and searched for the marks while it comes in.
class MarkedOutput {
 public:
  MarkedOutput(std::string mark, std::size_t max_bytes)
      : mark_(std::move(mark)), max_bytes_(max_bytes) {}
  void feed(std::string_view bytes);
  void end();  // no more will come: what looked like the begin of a mark is output
  bool begun() const { return begun_; }
  bool complete() const { return status_.has_value(); }
  std::optional<int> status() const { return status_; }
  bool truncated() const { return truncated_; }
  // What was said between the marks; while the first has not come, what was said instead.
  const std::string& text() const { return text_; }
  std::string take() { return std::exchange(text_, {}); }

 private:
  void keep(std::size_t bytes);
  bool find_begin();
  bool find_end();

  std::string mark_;
  std::size_t max_bytes_;
  std::string pending_;  // may hold the begin of a mark; shorter than it plus one read
  std::string text_;
  bool begun_ = false;
  bool truncated_ = false;
  std::optional<int> status_;
};

// The result of a command whose outputs are both complete. A status above 128 is how a shell says
// "killed by a signal".
ExecResult make_exec_result(MarkedOutput& out, MarkedOutput& err);
// The same if SSH ended before the last marks, with this status and signal. Errc::auth: the command
// never began. Errc::protocol for a success, which is also what libssh2 says when no status came.
Result<ExecResult> result_without_marks(MarkedOutput& out, MarkedOutput& err, int status,
                                        const std::optional<std::string>& signal);
// Why there is no answer at all: "the login shell did not run the command: exit 1: This account is
// currently not available."
std::string not_begun(const ExecResult& instead);
std::string signal_name(int number);  // "TERM"

}  // namespace ernstfall
