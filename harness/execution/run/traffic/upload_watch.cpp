// upload_watch: one trial at a time, only while the probes are answered, and at once after an outage.
#include "harness/execution/run/traffic/upload_watch.h"

#include "harness/foundation/core/text.h"
#include "probes/service_request.h"
#include "probes/upload_trial.h"

namespace ernstfall {
namespace upload_watch {
namespace {

// Each trial costs OpenCloud two password hashes.
constexpr Nanos kPause = std::chrono::seconds(12);
constexpr Nanos kShortestPause = std::chrono::seconds(1);
constexpr Nanos kAnswerMax = std::chrono::seconds(10);  // scaled

class Watch {
 public:
  Watch(LiveBoard& board, HttpEngine& http, const Cluster& cluster, SourceId source,
        ServiceTurn turn)
      : board_(board),
        http_(http),
        source_(source),
        turn_(std::move(turn)),
        patience_(cluster.scaled(kReadableMax)),
        timeout_(std::max(cluster.scaled(kAnswerMax), cluster.service->timeout.value_or(Nanos()))) {
  }

  void run(const HttpRequest& folder, const std::stop_token& stop) const {
    UploadTrial trial([&](HttpRequest request) { return ask(std::move(request), stop); }, folder,
                      patience_);
    Deadline due = Deadline::after({});
    while (sleep_until(Deadline::after(kUploadWatchLook), stop)) {
      if (!board_.service_good_since() || !(due.expired() || board_.awaits_upload_trial()))
        continue;
      const TimeNs began = board_.clock().now();
      const Result<TriedUpload> tried = trial.run(stop);
      if (stop.stop_requested()) return;
      record(began, tried);
      due = Deadline::after(board_.uploads_are_unreadable() ? Nanos() : kPause);
      sleep_until(Deadline::after(kShortestPause), stop);
    }
  }

 private:
  Result<HttpResponse> ask(HttpRequest request, const std::stop_token& stop) const {
    TimeNs at = 0;
    const auto has_turn = [&] { return turn_.take(at = board_.clock().now()); };
    if (!poll_until(Deadline::after(patience_), kUploadWatchLook, stop, has_turn))
      return fail(Errc::busy, "the service was too strained to be asked");
    request.timeout = timeout_;
    Result<HttpResponse> answer = http_.perform(std::move(request), stop);
    turn_.forget(at);
    return answer;
  }

  // Refused uploads are for the probes to measure, and a rate limit too.
  void record(TimeNs began, const Result<TriedUpload>& tried) const {
    Sample sample{source_, began, began, board_.clock().now(), Outcome::missed, 0, {}};
    sample.detail = elide(tried ? tried->judgement.detail : tried.error().what, kMaxDetailBytes);
    if (tried &&
        (tried->end == TriedUpload::End::readable || tried->end == TriedUpload::End::unreadable)) {
      sample.outcome = tried->judgement.outcome;
      sample.code = tried->last.status;
    }
    (void)board_.append(sample);
  }

  LiveBoard& board_;
  HttpEngine& http_;
  SourceId source_;
  ServiceTurn turn_;
  Nanos patience_;
  Nanos timeout_;
};

}  // namespace
}  // namespace upload_watch

Result<Thread> watch_uploads(LiveBoard& board, HttpEngine& http, const Cluster& cluster,
                             const std::string& run_id, ServiceTurn turn) {
  ERNSTFALL_TRY(const HttpRequest folder,
                webdav_request(*cluster.service, "GET", run_folder(run_id) + "/"));
  const std::string name(kUploadTrials);
  ERNSTFALL_TRY(const SourceId source, board.define_source({0, name, name, "", 0, 0}));
  return Thread([watch = upload_watch::Watch(board, http, cluster, source, std::move(turn)),
                 folder](const std::stop_token& stop) { watch.run(folder, stop); });
}

}  // namespace ernstfall
