// notify_key: `notify` in a cluster file: recipients of night results.
#include <algorithm>
#include <array>

#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {
namespace {

using yaml::About;
using yaml::Keys;
using yaml::required;
using NotifyKind = NotifyConfig::Kind;
using NotifyEvent = NotifyConfig::Event;

// Heartbeat monitors are notified every night. People get bad news, and a weekly sign of life.
struct NotifyKindEntry {
  const char* name;
  const char* help;
  std::vector<NotifyEvent> on;
  bool repeat;
};

const std::vector<NotifyEvent> kBadNews{NotifyEvent::bad, NotifyEvent::dirty, NotifyEvent::weekly};
const std::vector<NotifyEvent> kEveryEnd{NotifyEvent::good, NotifyEvent::bad, NotifyEvent::dirty};
const std::vector<NotifyEvent> kEveryStep{NotifyEvent::start, NotifyEvent::good, NotifyEvent::bad,
                                          NotifyEvent::dirty};

// In the order of the enum.
const std::array<NotifyKindEntry, 11>& notify_kinds() {
  static const std::array<NotifyKindEntry, 11> kKinds{{
      {"url", "any HTTP request", kBadNews, false},
      {"command", "a command on this machine, with the text on its stdin", kBadNews, false},
      {"healthchecks", "a Healthchecks check, hosted or your own", kEveryStep, true},
      {"ntfy", "an ntfy topic", kBadNews, false},
      {"gotify", "a Gotify application", kBadNews, false},
      {"uptime-kuma", "an Uptime Kuma push monitor", kEveryEnd, true},
      {"apprise", "whatever the program `apprise` is configured for", kBadNews, false},
      {"mail", "email, through this machine's `sendmail` or `mail`", kBadNews, false},
      {"alertmanager",
       "an alert that clears after a good nightly run, or after two days without a nightly run",
       kEveryEnd, true},
      {"silence", "an Alertmanager silence for each run", {NotifyEvent::run}, true},
      {"grafana", "an annotation with the nightly run's time and outcome", kEveryEnd, true},
  }};
  return kKinds;
}

// In the order of the enum.
constexpr std::array<const char*, 7> kNotifyEvents{"start",   "run",   "good",  "bad",
                                                   "changed", "dirty", "weekly"};

void on_key(Keys& keys, NotifyConfig& notify) {
  const std::vector<std::string> names(kNotifyEvents.begin(), kNotifyEvents.end());
  const yaml::Format event{
      {{"enum", names}}, [names](std::string_view key, const std::string& text) {
        if (contains(names, text)) return std::string();
        return fmt::format("{}: \"{}\" is no event; expected {}", key, text, join(names, ", "));
      }};
  std::vector<std::string> words;
  for (const NotifyEvent wanted : notify.on) words.emplace_back(notify_event_name(wanted));
  const std::string otherwise = "`[" + join(words, ", ") + "]`";
  words.clear();
  keys.distinct_words("on", words, event, {"events to report", otherwise});
  if (!keys.given("on")) return;
  notify.on.clear();
  for (std::size_t i = 0; i < names.size(); ++i)
    if (contains(words, names[i])) notify.on.push_back(static_cast<NotifyEvent>(i));
}

// An unknown {placeholder} is a typo; JSON braces are not.
std::string place_problem(const std::string& text, bool has_secret) {
  const std::vector<std::string> places{"event", "cluster", "night", "title",
                                        "text",  "exit",    "secret"};
  for (std::size_t open = text.find('{'); open != std::string::npos;
       open = text.find('{', open + 1)) {
    const std::size_t end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz_", open + 1);
    if (end == std::string::npos || text[end] != '}' || end == open + 1) continue;
    const std::string name = text.substr(open + 1, end - open - 1);
    if (!contains(places, name))
      return fmt::format("there is no place {{{}}}{}", name, yaml::suggestion(name, places));
    if (name == "secret" && !has_secret) return "{secret} without a \"secret\"";
  }
  return {};
}

void refuse_places(Keys& keys, const NotifyConfig& notify) {
  const bool has_secret = notify.secret.kind != SecretRef::Kind::none;
  const auto check = [&](const char* key, const std::string& text) {
    if (const std::string problem = place_problem(text, has_secret); !problem.empty())
      keys.refuse(key, fmt::format("{}: {}", key, problem));
  };
  check("url", notify.url);
  check("body", notify.body);
  for (const auto& [name, value] : notify.headers) check("headers", value);
  for (const std::string& word : notify.command)
    if (word.find("{secret}") == std::string::npos) check("command", word);
}

void url_keys(Keys& keys, NotifyConfig& notify, const char* url, const char* secret) {
  keys.text("url", notify.url, url_format(), required(url));
  secret_key(keys, "secret", notify.secret, secret);
  keys.path("ca", notify.ca_file, {"CA certificate file", "the system's"});
}

void keys_of_notify_kind(Keys& keys, NotifyConfig& notify) {
  constexpr const char* kInUrl = "replaces `{secret}` in the URL";
  switch (notify.kind) {
    case NotifyKind::url:
      url_keys(keys, notify, "`https://...`; may contain placeholders",
               "replaces `{secret}` in URL, headers and body");
      keys.text("method", notify.method, yaml::like("^[A-Z]+$", " is no method; expected POST"),
                "");
      keys.texts("headers", notify.headers, yaml::like("^[A-Za-z0-9-]+$", " is no header"),
                 yaml::free_text(), "name -> value");
      return keys.text("body", notify.body, yaml::free_text(),
                       {"request body; in JSON, placeholders are escaped as strings", "the text"});
    case NotifyKind::command:
      keys.command("command", notify.command,
                   required("command and its arguments, run without a shell; a path like `./tell` "
                            "is looked up next to this file"));
      if (std::ranges::any_of(notify.command, [](const std::string& word) {
            return word.find("{secret}") != word.npos;
          }))
        keys.refuse("command",
                    "command: everybody on this machine can read arguments; let the command read "
                    "the secret itself");
      return;
    case NotifyKind::healthchecks:
      return url_keys(keys, notify, "the ping URL: `https://hc-ping.com/{secret}`", kInUrl);
    case NotifyKind::ntfy:
      return url_keys(keys, notify, "server and topic: `https://ntfy.sh/TOPIC`",
                      "access token; or replaces `{secret}` in the URL");
    case NotifyKind::gotify:
      return url_keys(keys, notify, "server URL, without `/message`", "application token");
    case NotifyKind::uptime_kuma:
      return url_keys(keys, notify, "the push URL: `https://SERVER/api/push/{secret}`", kInUrl);
    case NotifyKind::apprise:
      return keys.path("config", notify.config_file, {"configuration file", "`apprise`'s own"});
    case NotifyKind::mail:
      return keys.text("to", notify.to,
                       yaml::like("^[A-Za-z0-9._%+=-]+(@[A-Za-z0-9.-]+)?$",
                                  " is no address; expected root or me@example.org"),
                       required("recipient, such as `root`"));
    case NotifyKind::alertmanager:
      return url_keys(keys, notify, "server URL, without `/api/v2`", "bearer token for a proxy");
    case NotifyKind::silence:
      url_keys(keys, notify, "Alertmanager URL, without `/api/v2`", "bearer token for a proxy");
      return keys.texts("match", notify.match,
                        yaml::like("^[a-zA-Z_][a-zA-Z0-9_]*$", " is no label"), yaml::free_text(),
                        {"which alerts: labels, each with a regular expression",
                         "`instance`: the cluster's nodes and its service"});
    case NotifyKind::grafana:
      return url_keys(keys, notify, "server URL, without `/api`",
                      "token of a service account that may write annotations");
  }
}

void notify_keys(Keys& keys, NotifyConfig& notify) {
  if (notify.kind != NotifyKind::silence) {  // requested only before each run
    on_key(keys, notify);
    keys.boolean("repeat", notify.repeat, "resend known bad news");
  }
  keys.duration("timeout", notify.timeout, std::chrono::milliseconds(100), "per attempt");
  keys_of_notify_kind(keys, notify);
  refuse_places(keys, notify);
}

void take_defaults(NotifyConfig& notify) {
  const NotifyKindEntry& kind = notify_kinds().at(static_cast<std::size_t>(notify.kind));
  notify.on = kind.on;
  notify.repeat = kind.repeat;
}

}  // namespace

void notify_key(Keys& keys, std::vector<NotifyConfig>& notify) {
  const About about{"where to report each nightly run's outcome", "none"};
  if (keys.writing()) return;  // no run folder needs it, and URLs may be secrets
  if (keys.describing()) {
    OrderedJson kinds = OrderedJson::array();
    for (const NotifyKindEntry& entry : notify_kinds()) {
      NotifyConfig described;
      described.kind = static_cast<NotifyKind>(kinds.size());
      take_defaults(described);
      kinds.push_back(keys.object(fmt::format("notify: {}", entry.name), [&](Keys& inner) {
        inner.describe("kind", required(entry.help), {}, {{"const", entry.name}});
        notify_keys(inner, described);
      }));
    }
    return keys.describe("notify", about, {}, {{"type", "array"}, {"items", {{"oneOf", kinds}}}});
  }
  std::vector<std::string> names;
  for (const NotifyKindEntry& entry : notify_kinds()) names.emplace_back(entry.name);
  const auto visit = [&names](Keys& inner, NotifyConfig& one) {
    inner.place(one.place);
    if (!inner.choice("kind", one.kind, names, required(""))) return inner.skip_unknown();
    take_defaults(one);
    notify_keys(inner, one);
  };
  keys.list("notify", notify, "who is told", visit, about);
}

std::string_view notify_kind_name(NotifyKind kind) {
  return notify_kinds().at(static_cast<std::size_t>(kind)).name;
}

std::string_view notify_event_name(NotifyEvent event) {
  return kNotifyEvents.at(static_cast<std::size_t>(event));
}

}  // namespace ernstfall
