// docker: asks for single fields, because a k3d container's labels and variables hold the cluster's token.
#include "harness/foundation/process/docker.h"

#include <algorithm>

#include "harness/foundation/process/tool.h"

namespace ernstfall {
namespace {

// "0.0.0.0:8080->80/tcp, :::8080->80/tcp, 6443/tcp". Of a range, the first port is taken.
std::map<int, PublishedPort> published_ports(const std::string& text) {
  const auto first_number = [](const std::string& ports) {
    return parse_number<int>(ports.substr(0, ports.find_first_of("-/"))).value_or(0);
  };
  std::map<int, PublishedPort> ports;
  for (const std::string& entry : words_of(text)) {
    const Argv sides = split(entry, '>');
    const Argv outside = split(sides.front(), ':');
    if (sides.size() != 2 || outside.size() != 2 || entry.find("/tcp") == std::string::npos)
      continue;
    ports[first_number(sides[1])] = {outside[0] == "0.0.0.0" ? "127.0.0.1" : outside[0],
                                     first_number(outside[1])};
  }
  return ports;
}

}  // namespace

tl::unexpected<Error> docker_failure(const ProcessResult& result) {
  return tool_failure(
      result,
      {{"permission denied", Errc::auth, "this user may not use Docker; join the group docker"},
       {"connect to the", Errc::unreachable, "Docker does not answer; start it"},
       {"No such", Errc::usage, "Docker has no such container"},
       {"is not running", Errc::unreachable, "the container is not running"}});
}

Result<std::string> run_docker(Argv words, Deadline deadline, const std::stop_token& stop) {
  words.insert(words.begin(), "docker");
  ERNSTFALL_TRY(ProcessResult result, run_tool(words, {}, "docker.io", deadline, stop));
  if (!result.ok()) return docker_failure(result);
  return std::move(result.out);
}

Result<bool> is_container_running(const std::string& name, Deadline deadline,
                                  const std::stop_token& stop) {
  ERNSTFALL_TRY(const std::string said,
                run_docker({"container", "inspect", "--format", "{{.State.Running}}", "--", name},
                           deadline, stop));
  if (trim(said) == "true" || trim(said) == "false") return trim(said) == "true";
  return fail(Errc::protocol, "Docker says \"{}\"; expected true or false", elide(trim(said), 80));
}

Status switch_container(const std::string& name, bool on, Deadline deadline,
                        const std::stop_token& stop) {
  ERNSTFALL_CHECK(run_docker({on ? "start" : "kill", "--", name}, deadline, stop));
  return {};
}

Result<std::string> container_log(const std::string& name, Deadline deadline,
                                  const std::stop_token& stop) {
  ERNSTFALL_TRY(const ProcessResult log,
                run_process({{"docker", "logs", "--tail=2000", "--", name}}, deadline, stop));
  if (!log.ok()) return docker_failure(log);
  return log.out + log.err;
}

Result<K3dClusters> k3d_clusters(const std::stop_token& stop) {
  const Argv fields{R"({{.Label "k3d.cluster"}})",
                    "{{.Names}}",
                    R"({{.Label "k3d.role"}})",
                    "{{.State}}",
                    fmt::format(R"({{{{.Label "{}"}}}})", kLabLabel),
                    "{{.Ports}}"};
  ERNSTFALL_TRY(const std::string said, run_docker({"ps", "--all", "--filter", "label=k3d.cluster",
                                                    "--format", join(fields, "|")},
                                                   Deadline::after(std::chrono::minutes(1)), stop));
  Argv lines = split(said, '\n');
  std::ranges::sort(lines);
  K3dClusters clusters;
  for (const std::string& line : lines)
    if (const Argv one = split(line, '|'); one.size() == fields.size() && !one[0].empty())
      clusters[one[0]].push_back(
          {one[1], one[2], one[3] == "running", one[4], published_ports(one[5])});
  return clusters;
}

}  // namespace ernstfall
