// tus_upload: stores a large file in pieces by the TUS protocol, as OpenCloud's own apps do.
//
//   POST folder            201, Location: where the pieces go
//   PATCH there, a piece   204, Upload-Offset: how much the service has; until it has everything

#include "harness/foundation/http/url.h"
#include "probes/http_probe.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace tus_upload {
namespace {

constexpr ParamSpec kParams[] = {
    {"size", ParamValue::Kind::bytes, "4MiB", false, "size of each file"},
    {"piece", ParamValue::Kind::bytes, "1MiB", false, "how much of it one request carries"},
};
constexpr double kMaxSize = 1U << 28U;  // it is kept in memory
constexpr double kMinPiece = 1U << 10U;

// What all uploads of a probe share.
struct Upload {
  HttpRequest request;  // with the user's credentials
  std::string content;
  std::size_t piece = 0;

  HttpRequest create(const std::string& name) const {
    HttpRequest post = request;
    post.method = "POST";
    post.headers = {"Tus-Resumable: 1.0.0", "Content-Length: 0",
                    fmt::format("Upload-Length: {}", content.size()),
                    "Upload-Metadata: filename " + base64(name)};
    return post;
  }
  HttpRequest send(const std::string& url, std::size_t offset) const {
    HttpRequest patch = request;
    patch.method = "PATCH";
    patch.url = url;
    patch.headers = {"Tus-Resumable: 1.0.0", "Content-Type: application/offset+octet-stream",
                     fmt::format("Upload-Offset: {}", offset)};
    patch.body = content.substr(offset, piece);
    return patch;
  }
};

// One file on its way: which answer is due, and what follows from it.
class Turn {
 public:
  explicit Turn(std::shared_ptr<const Upload> upload) : upload_(std::move(upload)) {}

  NextStep operator()(const HttpResponse& response) {
    const bool last = !url_.empty() && sent_ == upload_->content.size();
    // Only the last piece creates the file: an incomplete upload is certainly not stored.
    if (!response.completed()) return last ? judge_stored(response) : judge_no_answer(response);
    if (response.status != (url_.empty() ? 201 : 204))
      return Judgement{Outcome::failed,
                       status_words(response.status, url_.empty() ? "201" : "204")};
    if (url_.empty()) {
      url_ = same_service(upload_->request.url, response.header("Location"));
      if (url_.empty()) return Judgement{Outcome::failed, "no place for the pieces was named"};
    } else if (response.header("Upload-Offset") != std::to_string(sent_)) {
      return Judgement{Outcome::failed, fmt::format("the service has {} of {} bytes",
                                                    response.header("Upload-Offset"), sent_)};
    }
    if (last) return Judgement{Outcome::ok, {}};
    HttpRequest next = upload_->send(url_, sent_);
    sent_ += next.body.size();
    return next;
  }

 private:
  const std::shared_ptr<const Upload> upload_;
  std::string url_;
  std::size_t sent_ = 0;
};

Result<std::unique_ptr<Probe>> make_tus_upload(const ProbeContext& context, const ProbeSpec& spec,
                                               const Node*) {
  ERNSTFALL_TRY(const ServiceConfig* const service, service_of(context.cluster, "tus.upload"));
  ERNSTFALL_TRY(const ParamValue size, param_or_default(kParams, spec.params, "size"));
  ERNSTFALL_TRY(const ParamValue piece, param_or_default(kParams, spec.params, "piece"));
  if (size.number < 1 || size.number > kMaxSize)
    return fail(Errc::usage, "size: {} is not between 1 B and 256 MiB", size.text);
  if (piece.number < kMinPiece)
    return fail(Errc::usage, "piece: {} is less than 1 KiB", piece.text);
  const auto upload = std::make_shared<Upload>();
  ERNSTFALL_TRY(upload->request, webdav_request(*service, "POST", run_folder(context.run_id)));
  upload->content = probe_body(context.run_id, static_cast<std::size_t>(size.number));
  upload->piece = static_cast<std::size_t>(piece.number);
  ERNSTFALL_TRY(const SourceId source, define_probe_source(context, spec, nullptr));
  const auto slot = [upload, source, number = std::uint64_t{0}]() mutable {
    return mending_folder(upload->request.url + "/",
                          {upload->create(fmt::format("t{}-{}", source, number++)), Turn(upload)});
  };
  return make_http_probe(context, source, spec, {.needs_folder = true, .slot = slot});
}

}  // namespace
}  // namespace tus_upload

const ProbeType kTusUpload{
    .name = "tus.upload",
    .summary = "a large new file of the user, stored in pieces by TUS, as OpenCloud's apps do",
    .params = tus_upload::kParams,
    .default_rate_hz = 0.2,
    .default_timeout = std::chrono::seconds(10),
    .make = tus_upload::make_tus_upload,
    .service_rank = 1,
    .needs_login = true,
};

}  // namespace ernstfall
