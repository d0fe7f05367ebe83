// try_an_upload: an UploadTrial, repeated if a request fails, and what its end means for users.
#include "harness/execution/facts/try_an_upload.h"

#include "harness/foundation/lang/messages.h"
#include "probes/client_engine.h"
#include "probes/service_folder.h"
#include "probes/service_request.h"
#include "probes/upload_trial.h"

namespace ernstfall {
namespace upload_check {
namespace {

using End = TriedUpload::End;

// All scaled.
constexpr Nanos kAnswerMax = std::chrono::seconds(20);
constexpr Nanos kTryAgainAfter = std::chrono::seconds(3);
constexpr Nanos kRemoveMax = std::chrono::seconds(15);
// One failed request is no broken service.
constexpr int kTries = 3;

// Such an answer is about the test user, the cluster file or this machine.
bool hides_uploads(const HttpResponse& answer) {
  const Meaning meaning = meaning_of(answer);
  if (meaning == Meaning::no_answer) return answer.curl_error == kClientBroke;
  return meaning != Meaning::answered || answer.status / 100 == 3 || answer.status / 100 == 4;
}

std::string in_words(const TriedUpload& tried) {
  if (!tried.last.completed()) return tried.judgement.detail;
  return fmt::format("HTTP {}: {}", tried.last.status, tried.judgement.detail);
}

class Check {
 public:
  Check(const Cluster& cluster, HttpEngine& http, const std::stop_token& stop)
      : cluster_(cluster), http_(http), stop_(stop) {}

  Result<UsersState> run() {
    ERNSTFALL_TRY(const TriedUpload tried, try_repeatedly());
    if (tried.end == End::unreadable)
      return users_because(UsersReason::uploads_unreadable,
                           {duration_value(patience_), std::to_string(tried.last.status)});
    if (!hides_uploads(tried.last)) remove_files();
    if (tried.end == End::readable) return UsersState{Users::served};
    if (hides_uploads(tried.last) || !page_answers())
      return fail(Errc::unreachable, "{}", in_words(tried));
    return users_because(UsersReason::uploads_fail, {in_words(tried)});
  }

 private:
  Result<TriedUpload> try_repeatedly() {
    ERNSTFALL_TRY(HttpRequest folder,
                  webdav_request(service_, "GET", run_folder(kUploadCheck) + "/"));
    UploadTrial trial(std::bind_front(&Check::ask_in_empty_folder, this), std::move(folder),
                      patience_);
    for (int tries = 1;; ++tries) {
      ERNSTFALL_TRY(TriedUpload tried, trial.run(stop_));
      if (tried.end == End::readable || tried.end == End::unreadable || tries == kTries ||
          hides_uploads(tried.last) ||
          !sleep_until(Deadline::after(cluster_.scaled(kTryAgainAfter)), stop_))
        return tried;
    }
  }

  Result<HttpResponse> ask(HttpRequest request) {
    request.timeout = std::max(cluster_.scaled(kAnswerMax), service_.timeout.value_or(Nanos()));
    return http_.perform(std::move(request), stop_);
  }

  // What an earlier night has left would pile up, and `check` would take it for today's.
  Result<HttpResponse> ask_in_empty_folder(const HttpRequest& request) {
    constexpr int kFolderExists = 405;
    Result<HttpResponse> answer = ask(request);
    if (!std::exchange(is_first_, false) || !answer || answer->status != kFolderExists)
      return answer;
    remove_files();
    return ask(request);
  }

  // If this fails, the next night removes them.
  void remove_files() {
    (void)remove_service_folder(http_, service_, kUploadCheck,
                                Deadline::after(cluster_.scaled(kRemoveMax)), stop_);
  }

  // Otherwise more than uploads fail, or this machine has lost its link.
  bool page_answers() {
    if (service_.has_client()) return true;
    const HealthRequest& health = service_.health;
    const auto page = ask(service_request(service_, health.path));
    return page && judge_page(*page, health.contains, health.json).outcome == Outcome::ok;
  }

  const Cluster& cluster_;
  const ServiceConfig& service_ = cluster_.service.value();
  const Nanos patience_ = cluster_.scaled(kReadableMax);
  HttpEngine& http_;
  const std::stop_token& stop_;
  bool is_first_ = true;
};

}  // namespace
}  // namespace upload_check

UsersState try_an_upload(const Cluster& cluster, const World& world, const std::stop_token& stop) {
  const auto found = [&]() -> Result<UsersState> {
    if (!cluster.service || !cluster.service->can_store())
      return fail(Errc::unsupported, "the cluster file names no user");
    ERNSTFALL_TRY(const auto http, world.http(RunClock{}));
    return upload_check::Check(cluster, *http, stop).run();
  }();
  return found ? *found : users_because(UsersReason::cannot_try, {found.error().what});
}

}  // namespace ernstfall
