// qmp: JSON lines over a unix socket.
#include "lab/machines/qmp.h"

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <nlohmann/json.hpp>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

using nlohmann::json;

namespace {

constexpr int kStopCheckMs = 100;
constexpr std::size_t kMaxMessageBytes = 4U << 20U;

Result<Fd> connect_once(const std::filesystem::path& socket) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  const std::string path = socket.string();
  if (path.size() >= sizeof(address.sun_path))
    return fail_at(Errc::usage, path, "the path of a socket must be shorter than {} bytes",
                   sizeof(address.sun_path));
  std::copy(path.begin(), path.end(), address.sun_path);
  Fd fd(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (!fd.valid() ||
      ::connect(fd.get(), reinterpret_cast<const sockaddr*>(&address), sizeof(address)) != 0)
    return fail_at(Errc::unreachable, path, "the monitor does not answer: {}",
                   std::generic_category().message(errno));
  return fd;
}

struct Monitor {
  Fd fd;
  std::string where;
  Deadline deadline;
  std::stop_token stop;
  std::string buffer = {};

  Result<json> next_message() {
    while (true) {
      if (const std::size_t end = buffer.find('\n'); end != std::string::npos) {
        const std::string line = buffer.substr(0, end);
        buffer.erase(0, end + 1);
        json message = json::parse(line, nullptr, false);
        if (message.is_discarded()) return fail_at(Errc::protocol, where, "not JSON: {}", line);
        return message;
      }
      if (stop.stop_requested()) return fail_at(Errc::cancelled, where, "stopped");
      if (deadline.expired()) return fail_at(Errc::timeout, where, "the monitor does not answer");
      pollfd wait{fd.get(), POLLIN, 0};
      if (::poll(&wait, 1, std::min(kStopCheckMs, deadline.remaining_ms())) <= 0) continue;
      std::array<char, 4096> bytes{};
      const ssize_t got = ::read(fd.get(), bytes.data(), bytes.size());
      if (got <= 0) return fail_at(Errc::unreachable, where, "the virtual machine went away");
      buffer.append(bytes.data(), static_cast<std::size_t>(got));
      if (buffer.size() > kMaxMessageBytes)
        return fail_at(Errc::protocol, where, "a message of more than {} bytes", kMaxMessageBytes);
    }
  }

  Status execute(const json& request) {
    const std::string line = request.dump() + "\n";
    if (::send(fd.get(), line.data(), line.size(), MSG_NOSIGNAL) != std::ssize(line))
      return fail_at(Errc::unreachable, where, "the virtual machine went away");
    json message;
    while (!message.contains("return") && !message.contains("error")) {
      ERNSTFALL_TRY(message, next_message());
    }
    if (message.contains("error"))
      return fail_at(Errc::refused, where, "{}: {}", text_of(request, "execute"),
                     message["error"].value("desc", "unknown error"));
    const std::string said(trim(text_of(message, "return")));
    if (said.empty()) return {};
    return fail_at(Errc::refused, where, "{}: {}",
                   json_text_at(request, {"arguments", "command-line"}), said);
  }
};

}  // namespace

Status ask_monitor(const std::filesystem::path& socket, const std::function<bool()>& alive,
                   const json& request, Deadline deadline, const std::stop_token& stop) {
  Result<Fd> fd;
  poll_until(deadline, Millis(20), stop, [&] {
    fd = connect_once(socket);
    return fd || fd.error().code == Errc::usage || !alive();
  });
  if (!fd && stop.stop_requested()) return fail_at(Errc::cancelled, socket.string(), "stopped");
  if (!fd) return tl::unexpected(fd.error());
  Monitor monitor{std::move(*fd), socket.string(), deadline, stop};
  ERNSTFALL_CHECK(monitor.next_message());  // the greeting
  ERNSTFALL_CHECK(monitor.execute({{"execute", "qmp_capabilities"}}));
  return request.is_null() ? Status() : monitor.execute(request);
}

}  // namespace ernstfall
