// follow: reads the lines of a command, and starts it again after growing pauses.
#include "harness/execution/run/watchers/follow.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace ernstfall {
namespace {

using nlohmann::json;

constexpr Nanos kOpenMax = std::chrono::seconds(30);  // scaled
constexpr Nanos kReadTick = std::chrono::milliseconds(500);
constexpr Nanos kFirstBackoff = std::chrono::seconds(2);
constexpr Nanos kMaxBackoff = std::chrono::seconds(15);

// Why the stream ended; empty: the run did, or there is enough.
std::string read(LineStream& stream, HistoryWriter& history, SourceId source, const Followed& what,
                 const std::stop_token& stop) {
  while (!stop.stop_requested() && what.enough().empty()) {
    const auto line = stream.next_line(Deadline::after(kReadTick), stop);
    if (!line && line.error().code == Errc::timeout) continue;
    if (!line) return line.error().code == Errc::cancelled ? "" : line.error().what;
    if (!*line) return "the command ended: " + stream.summary();
    if (const auto event = what.take(**line))
      (void)history.append(Event{source, history.clock().now(), event->kind, event->text});
  }
  return {};
}

void keep_reading(HistoryWriter& history, SourceId source, Remote& remote, const Followed& what,
                  Nanos open_max, const std::stop_token& stop) {
  const auto record = [&](std::string_view kind, const json& text) {
    (void)history.record(source, kind, text);
  };
  bool again = false;
  std::string trouble;  // record an absent node only once
  Nanos backoff = kFirstBackoff;
  while (!stop.stop_requested()) {
    auto stream = remote.stream(what.command(again), Deadline::after(open_max), stop);
    if (stream) {
      record(what.opened, json::object());
      const SteadyTime since = steady_now();
      again = true;
      if (const std::string why = read(**stream, history, source, what, stop); !why.empty())
        record(what.closed, {{"why", why}});
      if (steady_now() - since > kMaxBackoff) backoff = kFirstBackoff;
      trouble.clear();
    } else if (stream.error().code != Errc::cancelled && trouble != stream.error().what) {
      trouble = stream.error().what;
      record(what.closed, {{"why", trouble}});
      if (stream.error().code == Errc::unsupported) return;
    }
    if (const std::string why = what.enough(); !why.empty())
      return record(what.closed, {{"why", why}});
    (void)sleep_until(Deadline::after(backoff), stop);
    backoff = std::min(backoff * 2, kMaxBackoff);
  }
}

}  // namespace

Status follow(Threads& threads, const NodeSet& nodes, HistoryWriter& history, const Source& source,
              Followed what) {
  Remote* remote = nodes.remote(source.node);
  if (remote == nullptr) return {};
  ERNSTFALL_TRY(const SourceId id, history.define_source(source));
  threads.start([&, id, remote, followed = std::move(what)](const std::stop_token& stop) {
    keep_reading(history, id, *remote, followed, nodes.cluster().scaled(kOpenMax), stop);
  });
  return {};
}

}  // namespace ernstfall
