// upload_trial: uploads a small file as the service's clients do, and waits until it can be read.
//
// OpenCloud acknowledges an upload first and processes it afterwards, and can stop doing the latter
// while every request succeeds. One file proves nothing, because a power cut may have taken it. So
// uploads are unreadable only if a second, later one is as well.
#pragma once

#include <functional>
#include <optional>

#include "probes/upload.h"

namespace ernstfall {

// A healthy OpenCloud needs about a second. With the pause between two trials, this is a minute.
inline constexpr Nanos kReadableMax = std::chrono::seconds(45);  // scaled

// The source of a run's trials. A sample spans its trial: `ok` if a file was read, `failed` if none
// became readable, and `missed` if the trial showed neither.
inline constexpr std::string_view kUploadTrials = "upload.readable";

struct TriedUpload {
  enum class End : std::uint8_t {
    readable,
    not_stored,
    not_asked,  // stored, but no answer of the service itself came for the download
    unreadable,
  };
  End end = End::not_stored;
  HttpResponse last;
  Judgement judgement;  // of that answer, or of the whole if it is unreadable
};

class UploadTrial {
 public:
  // Sends one request, with a timeout of its own choice.
  using Ask = std::function<Result<HttpResponse>(HttpRequest)>;

  // `folder` has the credentials, and its URL ends in a slash. It is made if it is missing.
  UploadTrial(Ask ask, HttpRequest folder, Nanos patience)
      : ask_(std::move(ask)), folder_(std::move(folder)), patience_(patience) {}

  // Errors are those of `ask`, or Errc::cancelled.
  Result<TriedUpload> run(const std::stop_token& stop);

 private:
  // These have no value if they succeed.
  Result<std::optional<TriedUpload>> prepare();
  Result<std::optional<TriedUpload>> store(std::vector<HttpRequest>& stored);

  const Ask ask_;
  const HttpRequest folder_;
  const Nanos patience_;
  std::optional<UploadWay> way_;  // none: the folder may be missing too
};

}  // namespace ernstfall
