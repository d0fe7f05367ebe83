// trace: "2026-11-23T03:12:05.123Z prod 34 ms exit 0: drbdadm role r0", one write for each line.
#include "harness/foundation/remote/trace.h"

#include <fcntl.h>
#include <unistd.h>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/remote/wrapped_remote.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxCommandBytes = 500;

struct Trace {
  int file = -1;  // open until the program ends
  std::filesystem::path path;
};

Trace& the_trace() {
  static Trace trace;
  return trace;
}

class TracedRemote final : public WrappedRemote {
 public:
  TracedRemote(std::string node, std::unique_ptr<Remote> remote)
      : WrappedRemote(std::move(remote)), node_(std::move(node)) {}

  Result<ExecResult> exec(const RemoteCommand& command, Deadline deadline,
                          const std::stop_token& stop) override {
    const auto began = steady_now();
    auto result = inner().exec(command, deadline, stop);
    std::string end = result ? result->summary() : to_string(result.error());
    // What a command says may quote its secret.
    if (result && !command.masked_argv.empty()) end = end.substr(0, end.find(':'));
    write_line(command, began, end);
    return result;
  }
  Result<std::unique_ptr<LineStream>> stream(const RemoteCommand& command, Deadline deadline,
                                             const std::stop_token& stop) override {
    const auto began = steady_now();
    auto stream = inner().stream(command, deadline, stop);
    write_line(command, began, stream ? "goes on" : to_string(stream.error()));
    return stream;
  }

 private:
  void write_line(const RemoteCommand& command, SteadyTime began, const std::string& end) const {
    const Nanos took = steady_now() - began;
    const Argv& words = command.masked_argv.empty() ? command.argv : command.masked_argv;
    std::string line =
        fmt::format("{} {} {} {}: {}", format_utc(wall_now()), node_, format_duration(took), end,
                    elide(shell_quote(words), kMaxCommandBytes));
    if (const std::string name = command.name(); !name.empty()) line += "  # " + name;
    line = replace_all(line, "\n", " ") + "\n";
    // Together with lines of other threads; a full disk costs the trace and nothing else.
    (void)!::write(the_trace().file, line.data(), line.size());
  }

  const std::string node_;
};

}  // namespace

Status trace_commands(const std::filesystem::path& file) {
  the_trace().file = ::open(file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  if (the_trace().file < 0) return tl::unexpected(errno_error(file, "cannot write the trace"));
  the_trace().path = file;
  return {};
}

const std::filesystem::path& traced_to() {
  return the_trace().path;
}

std::unique_ptr<Remote> with_trace(const std::string& node_name, std::unique_ptr<Remote> remote) {
  if (the_trace().file < 0) return remote;
  return std::make_unique<TracedRemote>(node_name, std::move(remote));
}

}  // namespace ernstfall
