// docker_remote: Remote through `docker exec`. It goes by name, because a restart can change a
// container's address.
#include "harness/foundation/process/docker.h"
#include "harness/foundation/remote/process_stream.h"
#include "harness/foundation/remote/transports.h"

namespace ernstfall {
namespace {

// Without the last mark, the exit code is Docker's or that of a killed container, never the command's.
tl::unexpected<Error> lost_container(const std::string& node, const ProcessResult& ended) {
  const Error error = docker_failure(ended).value();
  return fail_at(error.code == Errc::auth ? Errc::auth : Errc::unreachable, node, "{}", error.what);
}

class DockerRemote final : public Remote {
 public:
  DockerRemote(std::string node_name, std::string container)
      : node_name_(std::move(node_name)), container_(std::move(container)) {}

  Result<ExecResult> exec(const RemoteCommand& command, Deadline deadline,
                          const std::stop_token& stop) override {
    const std::string mark = random_mark();
    MarkedOutput out(mark, command.max_output_bytes);
    MarkedOutput err(mark, command.max_output_bytes);
    auto ended = run_until_marks({client(exec_line(command.argv, mark)), command.stdin_text}, out,
                                 err, deadline, stop);
    if (!ended) return fail_at(ended.error().code, node_name_, "{}", ended.error().what);
    if (out.complete() && err.complete()) return make_exec_result(out, err);
    err.end();
    ended->err = err.begun() ? "the container ended before the command" : err.take();
    return lost_container(node_name_, *ended);
  }

  Result<std::unique_ptr<LineStream>> stream(const RemoteCommand& command, Deadline deadline,
                                             const std::stop_token& stop) override {
    Carrier docker{.mark = random_mark(), .where = node_name_};
    docker.process.argv = client(stream_line(command, docker.mark));
    docker.how_ended = std::bind_front(lost_container, node_name_);
    return open_process_stream(std::move(docker), command, deadline, stop);
  }

  std::string describe() const override { return container_ + " (docker)"; }

  Result<ControlPath> control_path(Deadline /*deadline*/,
                                   const std::stop_token& /*stop*/) override {
    return fail_at(Errc::unsupported, node_name_, "a container is reached without its network");
  }

 private:
  // The variable tells our scripts where they are, and marks their processes.
  Argv client(const std::string& line) const {
    return {"docker",
            "exec",
            "--interactive",
            "--user=0",
            "--env=ERNSTFALL_IN_DOCKER=yes",
            "--",
            container_,
            "sh",
            "-c",
            line};
  }

  std::string node_name_;
  std::string container_;
};

}  // namespace

std::unique_ptr<Remote> make_docker_remote(const std::string& node_name,
                                           const std::string& container) {
  return std::make_unique<DockerRemote>(node_name, container);
}

}  // namespace ernstfall
