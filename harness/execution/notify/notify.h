// notify: sends a night's result to the recipients under `notify` in the cluster file.
//
//   Notice + NotifyConfig -> call_for() -> one HTTP request, or one command with the text on stdin
//
// Every kind of notifier is a template of the same two calls, in calls.cpp. What stands in a
// template is encoded for its place: in a URL, a header, a JSON document or plain text.
#pragma once

#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/inject/world.h"
#include "harness/foundation/http/engine.h"
#include "harness/foundation/process/process.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

struct Notice {
  NotifyConfig::Event event =
      NotifyConfig::Event::good;  // never `changed` or `weekly`, which say why
  std::string cluster;
  std::string night;  // its id; pairs start and end
  std::string title;  // one line
  std::string text;
  int exit_code = 0;
  std::optional<double> outage_ms;  // the longest of the night
  // What it is about: the night, or the run that begins, as long as it usually takes.
  std::chrono::system_clock::time_point from = {};
  std::chrono::system_clock::time_point until = {};
  std::vector<std::string> hosts = {};  // by which alerts may call the cluster
};

// Names and addresses of its nodes, and of its service.
std::vector<std::string> hosts_of(const Cluster& cluster);

// What stands in an answer with status 200 that means no.
struct NotifyRefusal {
  std::string text;
  bool later;  // it may be taken then
};
// Exactly one of request and command.
struct NotifyCall {
  std::optional<HttpRequest> request;
  std::optional<ProcessSpec> command;
  std::vector<NotifyRefusal> refusals;
};
// `secret`: what notify.secret refers to; empty: there is none. `now_utc` is for who wants a time.
// Errc::unsupported: this machine has no program for it.
Result<NotifyCall> call_for(const NotifyConfig& notify, const Notice& notice,
                            const std::string& secret, std::chrono::system_clock::time_point now);

// False: the recipient gets only the text.
bool shows_title(const NotifyConfig& notify);

// How long to wait before another try; as many tries as there are pauses, and one.
using NotifyPauses = std::vector<Nanos>;
const NotifyPauses& usual_pauses();  // a minute in total: the recipient may be restarting

// Until it was taken, refused for good (Errc::auth, protocol, usage) or tried often enough. No error
// holds a secret or a URL, which may be one.
Status tell(const NotifyConfig& notify, const Notice& notice, const NotifyPauses& pauses,
            const std::stop_token& stop, const World& world = real_world());

// "ntfy", "ntfy-2" ...: in the order of the cluster file.
std::vector<std::string> notifier_names(const std::vector<NotifyConfig>& notify);

}  // namespace ernstfall
