// calls: what each kind of notifier wants to be called like.
#include <unistd.h>

#include <algorithm>

#include "harness/execution/notify/encode.h"
#include "harness/execution/notify/notify.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/json.h"

namespace ernstfall {
namespace {

using NotifyEvent = NotifyConfig::Event;
using Kind = NotifyConfig::Kind;

constexpr const char* kBearer = "Authorization: Bearer ";
constexpr std::size_t kMaxPingBody = 10'000;   // healthchecks keeps no more
constexpr std::size_t kMaxMessage = 4'000;     // more is an attachment to ntfy
constexpr double kMaxKumaPingMs = 86'400'000;  // Uptime Kuma refuses the whole push for more

// From calm to alarm, 1 to 4.
int urgency_of(NotifyEvent event) {
  if (event == NotifyEvent::dirty) return 4;
  if (event == NotifyEvent::bad) return 3;
  return event == NotifyEvent::changed ? 2 : 1;
}

std::string without_slash(std::string url) {
  while (!url.empty() && url.back() == '/') url.pop_back();
  return url;
}

// Names and encoded values.
using Query = std::vector<std::pair<std::string, std::string>>;

// `query` at a URL as its owner copied it: with a query of its own, which may mean something
// ("?token=...") or only show what can stand there ("?status=up&msg=OK&ping="), where ours counts.
std::string with_query(const std::string& url, const Query& query) {
  const std::size_t mark = url.find('?');
  std::vector<std::string> parts;
  for (const auto& [name, value] : query) parts.push_back(name + "=" + value);
  if (mark != std::string::npos)
    for (const std::string& own : split(std::string_view(url).substr(mark + 1), '&')) {
      const std::string name = own.substr(0, own.find('='));
      if (!name.empty() &&
          std::ranges::none_of(query, [&name](const auto& ours) { return ours.first == name; }))
        parts.push_back(own);
    }
  const std::string place = url.substr(0, mark);
  return parts.empty() ? place : place + "?" + join(parts, "&");
}

// `path` below a URL, before its query. A fragment is of the browser that it was copied from.
std::string below(std::string url, const std::string& path) {
  url.resize(std::min(url.find('#'), url.size()));
  const std::size_t mark = std::min(url.find('?'), url.size());
  return without_slash(url.substr(0, mark)) + path + url.substr(mark);
}

// The same for start and end of a night.
std::string uuid_of(const std::string& name) {
  const std::string hash = sha256_hex(name);
  return fmt::format("{}-{}-4{}-8{}-{}", hash.substr(0, 8), hash.substr(8, 4), hash.substr(13, 3),
                     hash.substr(17, 3), hash.substr(20, 12));
}

// Everything that a template may name.
std::map<std::string, std::string> places_of(const Notice& notice, const std::string& secret) {
  return {{"event", std::string(notify_event_name(notice.event))},
          {"cluster", notice.cluster},
          {"night", notice.night},
          {"title", notice.title},
          {"text", notice.text},
          {"exit", std::to_string(notice.exit_code)},
          {"secret", secret}};
}

class CallOf {
 public:
  CallOf(const NotifyConfig& notify, const Notice& notice, const std::string& secret,
         std::chrono::system_clock::time_point now)
      : notify_(notify), notice_(notice), secret_(secret), now_(now) {}

  Result<NotifyCall> make() const {
    switch (notify_.kind) {
      case Kind::url:
        return as_written();
      case Kind::command: {
        Argv argv;
        for (const std::string& word : notify_.command)
          argv.push_back(fill(word, places_of(notice_, {}), encode_nothing));
        return command(std::move(argv), notice_.text);
      }
      case Kind::healthchecks:
        return healthchecks();
      case Kind::ntfy:
        return ntfy();
      case Kind::gotify:
        return gotify();
      case Kind::uptime_kuma:
        return uptime_kuma();
      case Kind::apprise: {
        Argv argv{"apprise", "-t", notice_.title};
        if (!notify_.config_file.empty())
          argv.insert(argv.end(), {"--config", notify_.config_file});
        return command(std::move(argv), notice_.text);
      }
      case Kind::mail:
        return mail();
      case Kind::alertmanager:
        return alertmanager();
      case Kind::silence:
        return silence();
      case Kind::grafana:
        break;
    }
    return grafana();
  }

 private:
  NotifyCall with_token(HttpRequest request, const char* header) const {
    if (!secret_.empty() && notify_.url.find("{secret}") == std::string::npos)
      request.headers.push_back(header + secret_);
    return call(std::move(request));
  }

  HttpRequest request(const std::string& method, const std::string& path, std::string body) const {
    HttpRequest request;
    request.method = method;
    request.url = below(fill(notify_.url, {{"secret", secret_}}, encode_for_url), path);
    request.body = std::move(body);
    request.ca_file = notify_.ca_file;
    request.timeout = notify_.timeout;
    return request;
  }
  static NotifyCall call(HttpRequest request, std::vector<NotifyRefusal> refusals = {}) {
    return {std::move(request), std::nullopt, std::move(refusals)};
  }
  static NotifyCall command(Argv argv, std::string text) {
    return {
        std::nullopt,
        ProcessSpec{
            .argv = std::move(argv), .stdin_text = std::move(text), .max_output_bytes = 64U << 10U},
        {}};
  }

  NotifyCall as_written() const {
    const auto places = places_of(notice_, secret_);
    HttpRequest request = this->request(notify_.method, {}, {});
    request.url = fill(notify_.url, places, encode_for_url);
    bool json = trim(notify_.body).starts_with('{') || trim(notify_.body).starts_with('[');
    for (const auto& [name, value] : notify_.headers) {
      request.headers.push_back(name + ": " + fill(value, places, encode_for_header));
      json = json || value.find("json") != std::string::npos;
    }
    if (notify_.method != "GET")
      request.body = notify_.body.empty()
                         ? notice_.text
                         : fill(notify_.body, places, json ? encode_for_json : encode_nothing);
    return call(std::move(request));
  }

  NotifyCall healthchecks() const {
    const std::string state =
        notice_.event == NotifyEvent::start ? "start" : std::to_string(notice_.exit_code);
    HttpRequest request = this->request("POST", "/" + state, elide(notice_.text, kMaxPingBody - 8));
    request.url = with_query(request.url, {{"rid", uuid_of(notice_.night)}});
    // hc-ping.com answers 200 whether or not it knows the check.
    return call(std::move(request), {{"(not found)", false}, {"(rate limited)", true}});
  }

  NotifyCall ntfy() const {
    constexpr std::array<const char*, 5> kTags{"", "white_check_mark", "information_source",
                                               "warning", "rotating_light"};
    const int urgency = urgency_of(notice_.event);
    HttpRequest request = this->request("POST", {}, elide(notice_.text, kMaxMessage));
    request.headers = {"Title: " + encode_for_header(notice_.title),
                       fmt::format("Priority: {}", urgency + 1),
                       fmt::format("Tags: {}", kTags.at(static_cast<std::size_t>(urgency)))};
    return with_token(std::move(request), kBearer);
  }

  NotifyCall gotify() const {
    return post_json("/message",
                     {{"title", notice_.title},
                      {"message", notice_.text},
                      {"priority", 2 * urgency_of(notice_.event)}},
                     "X-Gotify-Key: ");
  }

  // Its graph shows the longest time without service.
  NotifyCall uptime_kuma() const {
    const bool up = notice_.event == NotifyEvent::good || notice_.event == NotifyEvent::start;
    HttpRequest request = this->request("GET", {}, {});
    request.url = with_query(
        request.url,
        {{"status", up ? "up" : "down"},
         {"msg", encode_for_url(elide(notice_.title, 200))},
         {"ping", notice_.outage_ms
                      ? fmt::format("{:.0f}", std::min(*notice_.outage_ms, kMaxKumaPingMs))
                      : ""}});
    return call(std::move(request), {{"\"ok\":false", false}});
  }

  Result<NotifyCall> mail() const {
    for (const char* program : {"/usr/sbin/sendmail", "/usr/lib/sendmail"})
      if (::access(program, X_OK) == 0)
        return command({program, "-t"},
                       fmt::format("To: {}\nSubject: {}\nMIME-Version: 1.0\nContent-Type: "
                                   "text/plain; charset=UTF-8\n\n{}",
                                   notify_.to, encode_for_header(notice_.title), notice_.text));
    if (::access("/usr/bin/mail", X_OK) == 0)
      return command({"/usr/bin/mail", "-s", notice_.title, notify_.to}, notice_.text);
    return fail(Errc::unsupported,
                "this machine sends no mail: neither sendmail nor mail is there (Debian packages "
                "msmtp-mta, bsd-mailx)");
  }

  // One alert for each severity, so that a good night can end both.
  NotifyCall alertmanager() const {
    const auto alert = [this](const char* severity, std::chrono::system_clock::time_point ends) {
      return OrderedJson{
          {"labels",
           {{"alertname", "ErnstfallNight"}, {"cluster", notice_.cluster}, {"severity", severity}}},
          {"annotations", {{"summary", notice_.title}, {"description", notice_.text}}},
          {"startsAt", format_utc(std::min(now_, ends))},
          {"endsAt", format_utc(ends)}};
    };
    // Longer than from one night to the next: it ends by itself when there are no more nights.
    const auto lasts = now_ + std::chrono::hours(48);
    const bool dirty = notice_.event == NotifyEvent::dirty;
    const bool bad = dirty || notice_.event == NotifyEvent::bad;
    return post_json("/api/v2/alerts",
                     OrderedJson::array({alert("critical", dirty ? lasts : now_),
                                         alert("warning", bad && !dirty ? lasts : now_)}));
  }

  // It ends by itself, whatever becomes of us.
  NotifyCall silence() const {
    auto match = notify_.match;
    if (match.empty()) match["instance"] = instances();
    OrderedJson matchers = OrderedJson::array();
    for (const auto& [label, value] : match)
      matchers.push_back({{"name", label}, {"value", value}, {"isRegex", true}, {"isEqual", true}});
    return post_json(
        "/api/v2/silences",
        {{"matchers", matchers},
         {"startsAt", format_utc(now_)},
         {"endsAt", format_utc(std::max(notice_.until, now_ + std::chrono::minutes(1)))},
         {"createdBy", "ernstfall"},
         {"comment", notice_.title}});
  }
  // As scraped: "192.0.2.11:9100", "https://cloud.example.org/status.php".
  std::string instances() const {
    std::string hosts;
    for (const std::string& host : notice_.hosts) {
      if (!hosts.empty()) hosts += '|';
      for (const char c : host) hosts += c == '.' ? "[.]" : std::string(1, c);
    }
    return "(.*://)?\\[?(" + hosts + ")([\\]:/].*)?";
  }

  NotifyCall grafana() const {
    const auto milliseconds = [](std::chrono::system_clock::time_point time) {
      return std::chrono::duration_cast<std::chrono::milliseconds>(time.time_since_epoch()).count();
    };
    const bool has_times = notice_.until > notice_.from;
    return post_json("/api/annotations",
                     {{"time", milliseconds(has_times ? notice_.from : now_)},
                      {"timeEnd", milliseconds(has_times ? notice_.until : now_)},
                      {"tags", {"ernstfall", notice_.cluster, notify_event_name(notice_.event)}},
                      {"text", notice_.title + "\n" + notice_.text}});
  }

  // To a place of an API, which may stand in the URL already.
  NotifyCall post_json(const std::string& path, const OrderedJson& body,
                       const char* header = kBearer) const {
    HttpRequest request = this->request("POST", {}, dump_json<OrderedJson>(body));
    if (!request.url.substr(0, request.url.find('?')).ends_with(path))
      request.url = below(request.url, path);
    request.headers = {"Content-Type: application/json"};
    return with_token(std::move(request), header);
  }

  const NotifyConfig& notify_;
  const Notice& notice_;
  const std::string& secret_;
  const std::chrono::system_clock::time_point now_;
};

}  // namespace

bool shows_title(const NotifyConfig& notify) {
  if (notify.kind != Kind::url && notify.kind != Kind::command)
    return notify.kind != Kind::healthchecks;
  std::string templates = notify.url + notify.body + join(notify.command, " ");
  for (const auto& [name, value] : notify.headers) templates += value;
  return templates.find("{title}") != std::string::npos;
}

Result<NotifyCall> call_for(const NotifyConfig& notify, const Notice& notice,
                            const std::string& secret, std::chrono::system_clock::time_point now) {
  return CallOf(notify, notice, secret, now).make();
}

}  // namespace ernstfall
