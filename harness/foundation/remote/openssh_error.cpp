// openssh_error: sorts the ssh client's messages into our error codes.
#include "harness/foundation/remote/openssh_error.h"

#include <algorithm>
#include <array>

#include "harness/foundation/remote/known_hosts.h"

namespace ernstfall {
namespace {

struct Pattern {
  std::string_view text;
  Errc code;
};

// The first that occurs wins: a host key failure also ends with other messages.
constexpr std::array<Pattern, 8> kPatterns{
    {{"REMOTE HOST IDENTIFICATION HAS CHANGED", Errc::host_key},
     {"REVOKED HOST KEY DETECTED", Errc::host_key},
     {"Host key verification failed", Errc::host_key},
     {"Unable to negotiate", Errc::unsupported},
     {"Permission denied", Errc::auth},
     {"Too many authentication failures", Errc::auth},
     {"Bad configuration option", Errc::usage},
     {"terminating, 1 bad configuration", Errc::usage}}};

// Its messages without the frame of at signs around some.
std::vector<std::string> messages_in(std::string_view text) {
  Argv messages = filled_lines(text);
  std::erase_if(messages, [](const std::string& line) { return line.starts_with('@'); });
  return messages;
}

// What a person would type to get there.
std::string by_hand(Argv argv, const SshSettings& settings) {
  std::copy_if(settings.client.begin(), settings.client.end(), std::back_inserter(argv),
               [](const std::string& word) { return word != "--"; });
  return shell_quote(argv);
}

std::string host_key_problem(std::string_view text, const SshSettings& settings) {
  const SshAccess& access = settings.access;
  const std::string file =
      settings.known_hosts.empty() ? "~/.ssh/known_hosts" : settings.known_hosts.front();
  const std::string hint =
      settings.jump.empty()
          ? keyscan_hint(access.host, access.port, file)
          : "log in once by hand and compare its fingerprint: " + by_hand({"ssh"}, settings);
  if (text.find("REVOKED") != std::string_view::npos)
    return fmt::format(
        "its host key is marked as @revoked: whoever has that key may answer in its place; the "
        "line that says so: ssh-keygen -F {}",
        shell_quote_word(access.port == 22 ? access.host
                                           : fmt::format("[{}]:{}", access.host, access.port)));
  if (text.find("HAS CHANGED") != std::string_view::npos)
    return fmt::format(
        "its host key is not the one in {}: another machine answers there, or it was installed "
        "anew (then remove the old line and {})",
        file, hint);
  for (const std::string& message : messages_in(text))
    if (message.find("ertificate") != std::string::npos)
      return fmt::format("its host key is not known; ssh: {}", message);
  return fmt::format("its host key is not known; {}", hint);
}

// Why no key was taken, as far as this machine knows it.
std::string login_hint(const SshSettings& settings) {
  if (!settings.unusable_key.empty()) return settings.unusable_key;
  return "nobody is asked for a password here; what has to work first: " +
         by_hand({"ssh", "-o", "BatchMode=yes"}, settings);
}

}  // namespace

Error openssh_error(std::string_view messages, const std::string& where,
                    const SshSettings& settings) {
  const std::vector<std::string> said = messages_in(messages);
  Error error{Errc::unreachable, said.empty() ? "the connection was lost" : said.back(), where};
  for (const Pattern& pattern : kPatterns) {
    if (messages.find(pattern.text) == std::string_view::npos) continue;
    error.code = pattern.code;
    // What follows is only that the connection ended, where a jump host was the one to refuse.
    for (const std::string& message : said)
      if (message.find(pattern.text) != std::string::npos) error.what = message;
    break;
  }
  if (!error.what.starts_with("ssh: ")) error.what.insert(0, "ssh: ");
  if (error.what.ends_with('.')) error.what.pop_back();
  error.what = elide(error.what, 300);
  if (error.code == Errc::host_key) error.what = host_key_problem(messages, settings);
  if (error.code == Errc::auth) error.what += "; " + login_hint(settings);
  if (error.code == Errc::auth && settings.access.transport == Transport::openssh &&
      settings.access.user != "root")
    error.what += "; to log in as root, write `user: root`";
  return error;
}

}  // namespace ernstfall
