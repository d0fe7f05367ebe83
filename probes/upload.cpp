// upload: TUS 1.0.0 with the extensions `creation` and `creation-with-upload`.
#include "probes/upload.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/http/url.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

constexpr const char* kTusVersion = "Tus-Resumable: 1.0.0";
constexpr const char* kTusContent = "Content-Type: application/offset+octet-stream";

}  // namespace

HttpRequest upload_way_request(HttpRequest folder) {
  folder.method = "OPTIONS";
  folder.body.clear();
  return folder;
}

Result<UploadWay> upload_way_of(const HttpResponse& options) {
  constexpr int kNotImplemented = 501;
  if (!options.completed()) return fail(Errc::unreachable, "{}", options.error);
  if (is_turned_away(options) || (options.status >= 500 && options.status != kNotImplemented))
    return fail(Errc::unreachable, "{}", status_words(options.status));
  const Argv extensions = split(replace_all(options.header("Tus-Extension"), " ", ""), ',');
  if (contains(extensions, "creation-with-upload")) return UploadWay::tus_at_once;
  return contains(extensions, "creation") ? UploadWay::tus : UploadWay::put;
}

Result<UploadWay> ask_upload_way(HttpEngine& http, const ServiceConfig& service,
                                 const RetryLimits& retries, const std::stop_token& stop) {
  UploadWay way = UploadWay::put;
  if (service.has_client()) return way;
  ERNSTFALL_TRY(const HttpRequest folder, webdav_request(service, "GET", ""));
  const auto judge = [&way](const HttpResponse& answer) -> Judgement {
    const Result<UploadWay> told = upload_way_of(answer);
    if (!told) return {Outcome::failed, told.error().what};
    way = *told;
    return {Outcome::ok, {}};
  };
  ERNSTFALL_CHECK(
      ask_until_good(http, {service, upload_way_request(folder), judge, "OPTIONS"}, retries, stop));
  return way;
}

Upload::Upload(HttpRequest file, std::shared_ptr<const std::string> content, UploadWay way,
               std::size_t piece_bytes)
    : file_(std::move(file)),
      content_(std::move(content)),
      way_(way),
      piece_bytes_(piece_bytes),
      sent_bytes_(way == UploadWay::put   ? content_->size()
                  : way == UploadWay::tus ? 0
                                          : std::min(piece_bytes, content_->size())) {
  file_.body.clear();
}

Upload::Upload(const HttpRequest& file, UploadWay way)
    : Upload(file, std::make_shared<const std::string>(file.body), way, file.body.size()) {}

HttpRequest Upload::first() const {
  HttpRequest request = file_;
  request.method = way_ == UploadWay::put ? "PUT" : "POST";
  request.body = content_->substr(0, sent_bytes_);
  if (way_ == UploadWay::put) return request;
  const std::size_t name_at = request.url.rfind('/') + 1;
  request.headers = {
      kTusVersion, fmt::format("Upload-Length: {}", content_->size()),
      "Upload-Metadata: filename " + base64(percent_decode(request.url.substr(name_at))),
      request.body.empty() ? "Content-Length: 0" : kTusContent};
  if (!request.body.empty()) request.headers.emplace_back("Upload-Offset: 0");
  request.url.resize(name_at);
  return request;
}

HttpRequest Upload::piece_from(std::size_t offset) {
  HttpRequest patch = file_;
  patch.method = "PATCH";
  patch.url = place_;
  patch.headers = {kTusVersion, kTusContent, fmt::format("Upload-Offset: {}", offset)};
  patch.body = content_->substr(offset, piece_bytes_);
  sent_bytes_ = offset + patch.body.size();
  return patch;
}

NextStep Upload::operator()(const HttpResponse& response) {
  if (!response.completed() && !has_sent_all()) return judge_no_answer(response);
  if (way_ == UploadWay::put || !response.completed() || response.status / 100 != 2)
    return judge_stored(response);
  const bool is_creation = place_.empty();
  const std::size_t kept_bytes =
      parse_number<std::size_t>(trim(response.header("Upload-Offset"))).value_or(0);
  // A service may take less of the first request than it carried.
  if (is_creation ? kept_bytes > sent_bytes_ : kept_bytes != sent_bytes_)
    return Judgement{Outcome::failed,
                     fmt::format("the service has {} of {} bytes", kept_bytes, sent_bytes_)};
  if (kept_bytes == content_->size()) return Judgement{Outcome::ok, {}};
  // Only the path is taken, so that the credentials never go to a host that the answer names.
  if (is_creation) place_ = same_service(file_.url, response.header("Location"));
  if (place_.empty()) return Judgement{Outcome::failed, "no place for the pieces was named"};
  return piece_from(kept_bytes);
}

}  // namespace ernstfall
