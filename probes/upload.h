// upload: the requests that store one file, by PUT or by TUS. Pure: no I/O, no clock.
//
//   POST folder, with or without the first piece   201, Location, Upload-Offset: how much it has
//   PATCH that place, the next piece               204, Upload-Offset; until it has everything
#pragma once

#include <memory>
#include <string>

#include "probes/http_probe.h"

namespace ernstfall {

// `tus_at_once`: the first request already carries data, as OpenCloud's clients send it.
enum class UploadWay : std::uint8_t { put, tus, tus_at_once };

// OPTIONS of a folder, which OpenCloud answers without hashing the password.
HttpRequest upload_way_request(HttpRequest folder);
// The way that the service's own clients take. Errc::unreachable: that answer does not tell.
Result<UploadWay> upload_way_of(const HttpResponse& options);
// Asks until the answer tells; see ask_until_good().
Result<UploadWay> ask_upload_way(HttpEngine& http, const ServiceConfig& service,
                                 const RetryLimits& retries, const std::stop_token& stop);

class Upload {
 public:
  // `file` has the file's URL and the credentials. PUT ignores `piece_bytes`.
  Upload(HttpRequest file, std::shared_ptr<const std::string> content, UploadWay way,
         std::size_t piece_bytes);
  // In one piece; the content is the request's body.
  Upload(const HttpRequest& file, UploadWay way);

  HttpRequest first() const;
  // What follows the answer to the latest request. Ok only if the service has every byte.
  NextStep operator()(const HttpResponse& response);
  // Until then the file is certainly not stored.
  bool has_sent_all() const { return sent_bytes_ == content_->size(); }

 private:
  HttpRequest piece_from(std::size_t offset);

  HttpRequest file_;
  std::shared_ptr<const std::string> content_;
  UploadWay way_;
  std::size_t piece_bytes_;
  std::size_t sent_bytes_;
  std::string place_;  // of the pieces; whoever knows it may write there
};

}  // namespace ernstfall
