// large_upload: one PUT, whose body is a small piece again and again, so that it needs no memory.
#include "harness/execution/inject/large_upload.h"

#include "harness/foundation/core/units.h"
#include "probes/http_judgement.h"
#include "probes/service_folder.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace large_upload {
namespace {

constexpr Nanos kAskMax = std::chrono::seconds(30);  // scaled, as is the next
constexpr Nanos kRemoveMax = std::chrono::minutes(5);
constexpr std::uint64_t kSlowestBytesPerS = 100'000;

std::string folder_id(const std::string& token) {
  return "upload-" + token;
}

Result<HttpRequest> about_file(const Cluster& cluster, std::string_view method,
                               const std::string& token) {
  ERNSTFALL_TRY(HttpRequest request, webdav_request(*cluster.service, method,
                                                    run_folder(folder_id(token)) + "/large.bin"));
  request.timeout = cluster.scaled(kAskMax);
  return request;
}

// The upload must never be what fills the volume.
Result<std::uint64_t> bytes_that_fit(const NodeSet& nodes, const UploadAction& action,
                                     const std::stop_token& stop) {
  if (action.volume.empty()) return action.bytes;
  ERNSTFALL_TRY(const std::string said,
                exec_ok(*nodes.remote(action.node), {"stat", "-f", "-c", "%a %S", action.volume},
                        Deadline::after(nodes.cluster().scaled(kAskMax)), stop));
  const std::vector<std::string> words = words_of(std::string(trim(said)));
  std::uint64_t blocks = 0;
  std::uint64_t block_bytes = 0;
  if (words.size() != 2 || !parse_number(words[0], blocks) || !parse_number(words[1], block_bytes))
    return fail_at(Errc::protocol, action.node, "the free space of {} is not known", action.volume);
  return std::min(action.bytes, blocks * block_bytes / 2);
}

}  // namespace
}  // namespace large_upload

Status run_upload(const NodeSet& nodes, const UploadAction& action, const std::stop_token& stop) {
  using namespace large_upload;
  const Cluster& cluster = nodes.cluster();
  const RunClock clock;
  ERNSTFALL_TRY(const auto http, nodes.world().http(clock));
  const std::string folder = folder_id(action.token);
  if (action.bytes == 0)
    return remove_service_folder(*http, *cluster.service, folder,
                                 Deadline::after(cluster.scaled(kRemoveMax)), stop);
  ERNSTFALL_TRY(HttpRequest request, about_file(cluster, "PUT", action.token));
  ERNSTFALL_TRY(request.repeat_body_to_bytes, bytes_that_fit(nodes, action, stop));
  ERNSTFALL_CHECK(make_service_folder(*http, *cluster.service, folder,
                                      {Deadline::after(request.timeout)}, stop));
  request.body = random_piece();
  request.timeout += std::chrono::seconds(request.repeat_body_to_bytes / kSlowestBytesPerS);
  ERNSTFALL_TRY(const HttpResponse response, http->perform(std::move(request), stop));
  if (response.completed() && response.status / 100 == 2) return {};
  return fail(Errc::protocol, "the large upload failed: {}",
              response.completed() ? status_words(response.status) : response.error);
}

Result<Text> see_upload(const NodeSet& nodes, const ServiceHolds& wanted,
                        const std::stop_token& stop) {
  const RunClock clock;
  ERNSTFALL_TRY(const auto http, nodes.world().http(clock));
  ERNSTFALL_TRY(HttpRequest request,
                large_upload::about_file(nodes.cluster(), "HEAD", wanted.token));
  ERNSTFALL_TRY(const HttpResponse response, http->perform(std::move(request), stop));
  if (!response.completed() || response.status != (wanted.is_there ? 200 : 404))
    return fail(Errc::protocol, "asked for the large file: {}",
                response.completed()
                    ? status_words(response.status, wanted.is_there ? "200" : "404")
                    : response.error);
  const auto bytes = parse_number<std::uint64_t>(response.header("Content-Length"));
  return with_note(describe(Observation(wanted)),
                   wanted.is_there && bytes ? format_bytes(*bytes) : "");
}

}  // namespace ernstfall
