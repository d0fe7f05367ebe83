// ask_sections: a node that cannot be asked gives answers that say why.
#include "harness/execution/inject/ask_sections.h"

namespace ernstfall {

Answers ask_sections(const NodeSet& nodes, const std::string& node, std::string_view program,
                     const Argv& args, Deadline deadline, const std::stop_token& stop) {
  Remote* remote = nodes.remote(node);
  if (remote == nullptr) return Answers(Error{Errc::unreachable, "nobody can reach it", {}});
  const RemoteCommand command{with_more({"sh", "-s"}, args),
                              with_time_scale(program, nodes.cluster().time_scale), 16U << 20U};
  const auto result = remote->exec(command, deadline, stop);
  if (!result) return Answers(result.error());
  return Answers(std::string_view(result->out));
}

}  // namespace ernstfall
