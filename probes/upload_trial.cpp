// upload_trial: one request at a time, and fewer the longer a file takes.
#include "probes/upload_trial.h"

#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace upload_trial {
namespace {

using End = TriedUpload::End;
using Failure = std::optional<TriedUpload>;

constexpr std::size_t kFileBytes = 4096;
constexpr Nanos kFirstWait = std::chrono::milliseconds(250);
constexpr Nanos kLongestWait = std::chrono::seconds(4);

// Any other answer is about the way to the service, or about the login.
bool is_about_the_file(const HttpResponse& answer) {
  return answer.completed() &&
         contains(std::array{200, 404, 410, kStillProcessing, 500}, answer.status);
}

TriedUpload ended(End end, const HttpResponse& last) {
  if (!last.completed()) return {end, last, judge_no_answer(last)};
  return {end, last, {Outcome::failed, status_words(last.status)}};
}

TriedUpload unreadable(const HttpResponse& last, Nanos waited) {
  return {
      End::unreadable,
      last,
      {Outcome::failed,
       fmt::format("they are acknowledged, but cannot be read after {}: {}", format_roughly(waited),
                   last.status == 200 ? "other bytes come back" : status_words(last.status))}};
}

}  // namespace
}  // namespace upload_trial

Result<std::optional<TriedUpload>> UploadTrial::prepare() {
  using namespace upload_trial;
  ERNSTFALL_TRY(const HttpResponse made, ask_(folder_request(folder_, folder_.url)));
  if (!made.completed() || made.status == kUnauthorized || is_turned_away(made))
    return Failure(ended(End::not_stored, made));
  way_ = UploadWay::put;
  if (!folder_.client.empty()) return Failure();
  // If the service is too broken to tell, the upload will show how.
  ERNSTFALL_TRY(const HttpResponse options, ask_(upload_way_request(folder_)));
  way_ = upload_way_of(options).value_or(UploadWay::put);
  return Failure();
}

Result<std::optional<TriedUpload>> UploadTrial::store(std::vector<HttpRequest>& stored) {
  using namespace upload_trial;
  if (!way_)
    if (auto prepared = prepare(); !prepared || *prepared) return prepared;
  HttpRequest file = folder_;
  const std::string name = fmt::format("served-{:016x}", random_bits());
  file.url += name;
  file.body = probe_body(name, kFileBytes);
  Upload upload(file, *way_);
  NextStep step = upload.first();
  HttpResponse answer;
  while (auto* const request = std::get_if<HttpRequest>(&step)) {
    ERNSTFALL_TRY(answer, ask_(std::move(*request)));
    step = upload(answer);
  }
  if (const Judgement& judgement = std::get<Judgement>(step); judgement.outcome != Outcome::ok) {
    way_.reset();
    return Failure({End::not_stored, answer, judgement});
  }
  stored.push_back(std::move(file));
  return Failure();
}

Result<TriedUpload> UploadTrial::run(const std::stop_token& stop) {
  using namespace upload_trial;
  std::vector<HttpRequest> files;
  ERNSTFALL_TRY(const Failure first, store(files));
  if (first) return *first;
  const SteadyTime began = steady_now();
  const Deadline second_due = Deadline::after(patience_ / 3);
  Deadline until = Deadline::after(patience_);
  for (Nanos pause = kFirstWait;; pause = std::min(2 * pause, kLongestWait)) {
    const bool is_last_look = until.expired();
    HttpResponse answer;
    for (const HttpRequest& file : files) {
      HttpRequest get = file;
      get.method = "GET";
      get.body.clear();
      ERNSTFALL_TRY(answer, ask_(std::move(get)));
      if (!is_about_the_file(answer)) return ended(End::not_asked, answer);
      if (answer.status == 200 && answer.body == file.body)
        return TriedUpload{End::readable, answer, {Outcome::ok, {}}};
    }
    if (files.size() > 1 && is_last_look) return unreadable(answer, steady_now() - began);
    if (files.size() == 1 && (answer.status != kStillProcessing || second_due.expired())) {
      ERNSTFALL_TRY(const Failure second, store(files));
      if (second) return *second;
      until = Deadline::after(std::max(until.remaining(), patience_ / 2));
      pause = kFirstWait;
    }
    if (!sleep_until(until.at_most(pause), stop))
      return fail(Errc::cancelled, "stopped while waiting for an upload");
  }
}

}  // namespace ernstfall
