// alarm: counts a marker in the response, which works with any service that keeps alarms.
#include "harness/execution/run/watchers/alarm.h"

#include <nlohmann/json.hpp>

#include "harness/foundation/history/kinds.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

int times_in(const std::string& text, const std::string& what) {
  int times = 0;
  for (std::size_t at = text.find(what); at != std::string::npos;
       at = text.find(what, at + what.size()))
    ++times;
  return times;
}

Result<int> count_alarms(HttpEngine& http, const AlarmConfig& alarm, Nanos longest,
                         const std::stop_token& stop) {
  ERNSTFALL_TRY(HttpRequest request, request_with_login(alarm, alarm.url));
  request.timeout = longest;
  ERNSTFALL_TRY(const HttpResponse response, http.perform(std::move(request), stop));
  if (!response.completed()) return fail(Errc::unreachable, "{}", response.error);
  if (response.status != 200) return fail(Errc::protocol, "HTTP {}, expected 200", response.status);
  return times_in(response.body, alarm.marker);
}

}  // namespace

void watch_alarms(HttpEngine& http, const AlarmConfig& alarm, HistoryWriter& history,
                  SourceId source, Nanos period, Nanos longest, const std::stop_token& stop) {
  const auto say = [&](const Result<int>& alarms, TimeNs since) {
    (void)history.record(source, kinds::kAlarms,
                         alarms ? nlohmann::json{{"alarms", *alarms}, {"since_ns", since}}
                                : nlohmann::json{{"why", to_string(alarms.error())}});
  };
  std::optional<Result<int>> known;
  TimeNs told_at = history.clock().now();  // when the last answered query was sent
  do {
    const TimeNs asked = history.clock().now();
    const Result<int> now = count_alarms(http, alarm, longest, stop);
    if (stop.stop_requested()) break;
    const bool same = known && known->has_value() == now.has_value() && (!now || **known == *now);
    if (!same) say(now, told_at);
    if (now) told_at = asked;
    known = now;
  } while (sleep_until(Deadline::after(period), stop));
  if (known) say(*known, told_at);  // until here
}

}  // namespace ernstfall
