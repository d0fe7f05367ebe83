// ssh_config: runs `ssh -G` and `ssh-add -L`.
#include "harness/foundation/remote/ssh_config.h"

#include <cstdlib>
#include <map>

#include "harness/foundation/core/threads.h"
#include "harness/foundation/process/process.h"

namespace ernstfall {
namespace {

constexpr Nanos kConfigTimeout = std::chrono::seconds(20);
constexpr Nanos kAgentTimeout = std::chrono::seconds(5);

Result<std::string> ask_ssh(const Argv& arguments) {
  const ProcessSpec spec{.argv = with_more({"ssh", "-T", "-G"}, arguments),
                         .extra_env = ask_nobody()};
  const auto ended = run_process(spec, Deadline::after(kConfigTimeout), {});
  if (!ended)
    return fail(Errc::usage,
                "cannot ask the ssh client how to get there: {}; it is in the package "
                "openssh-client",
                ended.error().what);
  if (ended->ok()) return ended->out;
  Argv said = filled_lines(ended->err);
  // ssh ends with how many bad lines there were.
  std::erase_if(said, [](const std::string& line) { return matches_glob("*terminating*", line); });
  return fail(Errc::usage, "ssh: {}",
              said.empty() ? ended->summary() : elide(join(said, "; "), 300));
}

}  // namespace

Result<SshConfig> SshConfig::ask(const Argv& arguments) {
  static Mutex mutex;
  static std::map<Argv, Result<std::string>> answers;
  const std::lock_guard lock(mutex);
  auto answer = answers.find(arguments);
  if (answer == answers.end()) answer = answers.emplace(arguments, ask_ssh(arguments)).first;
  ERNSTFALL_CHECK(answer->second);
  return SshConfig(*answer->second);
}

SshConfig::SshConfig(std::string_view answer) {
  for (const std::string& line : split(answer, '\n'))
    if (const std::size_t blank = line.find(' '); blank != std::string::npos)
      lines_.emplace_back(line.substr(0, blank), trim(line.substr(blank)));
}

std::string SshConfig::value(std::string_view key) const {
  const std::vector<std::string> all = values(key);
  return all.empty() || all.front() == "none" ? std::string() : all.front();
}

std::vector<std::string> SshConfig::values(std::string_view key) const {
  std::vector<std::string> all;
  for (const auto& [name, value] : lines_)
    if (name == key) all.push_back(value);
  return all;
}

std::vector<std::string> keys_of_agent() {
  static Mutex mutex;
  static std::map<std::string, std::vector<std::string>> answers;  // by socket
  const char* socket = std::getenv("SSH_AUTH_SOCK");
  if (socket == nullptr || *socket == '\0') return {};
  const std::lock_guard lock(mutex);
  const auto [answer, is_new] = answers.try_emplace(socket);
  if (!is_new) return answer->second;
  ProcessSpec spec;
  spec.argv = {"ssh-add", "-L"};
  if (const auto said = run_process(spec, Deadline::after(kAgentTimeout), {}); said && said->ok())
    for (const std::string& line : split(said->out, '\n'))
      if (const auto words = split(line, ' '); words.size() > 1) answer->second.push_back(words[1]);
  return answer->second;
}

std::vector<std::pair<std::string, std::string>> ask_nobody() {
  return {{"SSH_ASKPASS", "/bin/false"}, {"SSH_ASKPASS_REQUIRE", "force"}};
}

}  // namespace ernstfall
